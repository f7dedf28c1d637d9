/** The node's gauges. Every label has a fixed set of values or is a guardian's index, so none can hold personal data. */
export const GAUGES = Object.freeze({
  wardkeep_build_info: { help: 'Always 1; the labels identify the build', labels: ['version', 'commit'] },
  wardkeep_collector_success: { help: 'Whether a group of gauges could be read in time', labels: ['collector'] },
  wardkeep_sealed: { help: 'Whether the node is sealed', labels: [] },
  wardkeep_ready: { help: 'Whether the node passes its readiness checks', labels: [] },
  wardkeep_condition: { help: 'Whether a health condition is raised', labels: ['condition'] },
  wardkeep_federation_epoch: { help: 'Epoch of the current config', labels: [] },
  wardkeep_federation_guardians: { help: 'Guardians in the current config', labels: [] },
  wardkeep_federation_quorum: { help: 'Guardians needed for a quorum', labels: [] },
  wardkeep_federation_suite: { help: 'Cipher suite of the current config: 1 or 2', labels: [] },
  wardkeep_peer_up: { help: 'Whether the last request to a peer got a response', labels: ['peer'] },
  wardkeep_peer_last_seen_timestamp_seconds: { help: 'Time of the last contact with a peer', labels: ['peer'] },
  wardkeep_peer_latency_seconds: { help: 'Duration of a recent request to a peer', labels: ['peer'] },
  wardkeep_peer_clock_offset_seconds: { help: "A peer's clock minus this node's", labels: ['peer'] },
  wardkeep_backup_versions: { help: 'Backup versions that this node knows', labels: ['status'] },
  wardkeep_backups: { help: 'Committed backups by cipher suite', labels: ['suite'] },
  wardkeep_claims: { help: 'Claims that this node knows', labels: ['status'] },
  wardkeep_outbox_messages: { help: 'Queued outgoing messages', labels: ['kind'] },
  wardkeep_outbox_failing_messages: { help: 'Queued messages whose last attempt failed', labels: ['kind'] },
  wardkeep_disk_free_bytes: { help: "Free space on the SQLite file's disk", labels: [] },
} as const satisfies Record<string, { help: string; labels: readonly string[] }>);

type GaugeName = keyof typeof GAUGES;

/** One value of a gauge. The values of its labels follow in the order of {@link GAUGES}. */
export type Sample = readonly [name: GaugeName, value: number, ...labels: string[]];

const REASONS: Readonly<Record<string, string>> = {
  NOT_ACTING: 'this node is still catching up with the other guardians',
  PARTS_NOT_HELD: 'this node lacks its shard',
  FEDERATION_FROZEN: 'the guardians have paused for a reshare',
  FEDERATION_MOVED: 'this node is not one of the current guardians',
};

/** Says why this node would refuse an item whose conditions are met. */
export const blockedText = (refusal: string | null): string =>
  `blocked, because ${REASONS[refusal ?? ''] ?? `this node would answer ${String(refusal)}`}`;

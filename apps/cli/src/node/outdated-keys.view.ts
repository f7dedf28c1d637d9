import type { FederationStatus, PeerView } from '@wardkeep/operator';

type Status = Pick<FederationStatus, 'self' | 'outdatedKeysEpoch'> & {
  readonly peers: readonly Pick<PeerView, 'index' | 'name' | 'problem'>[];
};

const replaceCommand = (index: number | null): string =>
  `wardkeep reshare propose --reason loss --leaving ${String(index)} --joining CARD_FILE`;

/** Warnings for `guardian status` about nodes whose data predates a reshare; none if all keys are current. */
export function outdatedKeysLines({ self, outdatedKeysEpoch, peers }: Status): string[] {
  const own =
    outdatedKeysEpoch === undefined
      ? []
      : [
          `This node's keys are from epoch ${String(outdatedKeysEpoch)}: its share file or database predates a reshare.`,
          `Restore a share file of the current epoch. If there is none, set up a new node and have another guardian run: ${replaceCommand(self)}`,
        ];
  const others = peers
    .filter(({ problem }) => problem === 'KEYS_OUTDATED')
    .flatMap(({ index, name }) => [
      `Guardian ${String(index)} (${name}) runs with keys from before a reshare, so it cannot vote or release shares.`,
      `Ask its operator to restore a share file of the current epoch. If there is none, replace it with a new node: ${replaceCommand(index)}`,
    ]);
  return [...own, ...others];
}

import type { BatchRecord, DealingRecord, GuardianIndex, ReshareRecord } from '@wardkeep/protocol/internal';

/**
 * Yields each dealing that a recipient has yet to check, once. Those that most others have checked come first, so that
 * all recipients converge on the same t. Every step reads the record again, because statements arrive during a check.
 */
export function* dealingsToCheck(
  record: Pick<ReshareRecord, 'certificate'>,
  batch: Pick<BatchRecord, 'dealings' | 'selected' | 'checked'>,
  index: GuardianIndex,
): Generator<DealingRecord> {
  const tried = new Set<string>();
  const checksOf = ({ id }: DealingRecord): number => batch.checked.get(id)?.size ?? 0;
  // After the selection only the selected dealings are checked. A late guardian's checks show that it is not missing.
  while (batch.selected === null || record.certificate === null) {
    const [next] = (batch.selected?.dealings ?? [...batch.dealings.values()])
      .filter(({ id }) => !tried.has(id) && batch.checked.get(id)?.has(index) !== true)
      .sort((a, b) => checksOf(b) - checksOf(a) || a.dealer - b.dealer);
    if (next === undefined) return;
    tried.add(next.id);
    yield next;
  }
}

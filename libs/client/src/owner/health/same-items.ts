/** Tells when the responses to a check-up request leave nothing for the remaining guardians to decide. */
import type { Body, CheckUpResponse, FederationSize } from '@wardkeep/protocol/internal';
import { groupByAgreement } from '../../core/index.js';

interface Report {
  readonly health: Pick<Body<'health'>, 'backups'>;
  readonly response: CheckUpResponse;
}

/** What a guardian says of a key's items, without his own dates and the versions that are only staged. */
function standingIn({ health, response }: Report): string {
  const { statements, takeOvers, deleted = [], overridden = [], recovered = [] } = response;
  const policies = statements.filter((text) => text.includes('"type":"policy"'));
  const facts = [
    ...health.backups.flatMap(({ status, manifestId, held }, at) =>
      status === 'staged' ? [] : `${status} ${manifestId} ${String(held)} ${policies[at] ?? ''}`,
    ),
    ...takeOvers.map(({ backupId }) => `taken ${backupId}`),
    ...deleted.map(({ manifestId }) => `deleted ${manifestId}`),
    ...overridden.map(({ backupId }) => `overridden ${backupId}`),
    ...recovered.flatMap(({ backupId, choice }) => (choice ? `${choice} ${backupId}` : [])),
  ];
  return facts.sort().join('\n');
}

/**
 * Whether q guardians report the same items. Whatever q have accepted is then among them, and the others are too few to
 * outvote them. While the responders differ, a slow guardian may have the deciding word, so he is waited for.
 */
export class ItemReports {
  readonly #standings = new Map<number, string>();

  constructor(private readonly size: Pick<FederationSize, 'approvalThreshold'>) {}

  add(index: number, report: Report): void {
    this.#standings.set(index, standingIn(report));
  }

  /** The options of a `collect` whose calls add their reports. */
  get waiting() {
    const isEnough = (ok: readonly { readonly index: number }[]): boolean => {
      const added = ok.filter(({ index }) => this.#standings.has(index));
      const reports = added.map(({ index }) => ({ index, value: this.#standings.get(index) ?? '' }));
      return (groupByAgreement(reports, String)[0]?.indexes.length ?? 0) >= this.size.approvalThreshold;
    };
    return { step: 'check-up', isEnough, hearsOthers: true } as const;
  }
}

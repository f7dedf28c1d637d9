import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import type { ReshareView } from '@wardkeep/operator';
import {
  fingerprintOf,
  type GuardianIndex,
  isReshareType,
  misconductIn,
  type ParsedStatement,
  parseEnvelope,
  type ReshareRecord,
  type ReshareType,
  type StatementId,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { EquivocationRepository } from '../../statements/equivocation.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';

type Proved = ReshareView['misconduct'][number];

/** Reports a reshare's conflicting outcomes, and misconduct with the signed statements that prove it. */
@Injectable()
export class DisputeService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly equivocations: EquivocationRepository,
    private readonly statements: StatementRepository,
    private readonly keystore: Keystore,
  ) {}

  /** Records an invalid response to a complaint, because the revealed shares are deleted when the reshare ends. */
  async recordInvalidAnswer(
    { proposal }: ReshareRecord,
    dealer: GuardianIndex,
    dealingId: StatementId,
    answerId: StatementId,
  ): Promise<void> {
    const signer = proposal.body.keys.find(({ index }) => index === dealer)?.key ?? '';
    const pair = {
      conflict_key: `reshare-answer/${signer}/wrong/${answerId}`,
      first_id: dealingId,
      second_id: answerId,
    };
    const row = { ...pair, signer_key: signer, seen_at: this.clock.now() };
    await this.db.write((tx) => this.equivocations.note(tx, row));
  }

  /** @param own - This guardian's index in the old epoch; undefined for a newcomer. */
  async describe(
    record: ReshareRecord,
    own: number | undefined,
  ): Promise<Pick<ReshareView, 'dispute' | 'isStranded' | 'settlements' | 'maySettle' | 'misconduct'>> {
    return {
      dispute: record.needsSettlement ? disputeOf(record) : null,
      ...(record.isStranded && { isStranded: true }),
      settlements: record.needsSettlement ? settlementsOf(record) : [],
      maySettle: record.needsSettlement && own !== undefined && this.#hasNotSettled(record, own),
      misconduct: await this.#listMisconduct(record),
    };
  }

  /** A restored guardian (a later generation) may settle again, which is the way out of conflicting settlements. */
  #hasNotSettled({ settlements, membership }: ReshareRecord, index: number): boolean {
    return settlements.of(index)?.by.generation !== this.keystore.generationOf(membership.current.epoch);
  }

  /** @returns One proof per guardian and kind of misconduct. */
  async #listMisconduct({ id, ballots }: ReshareRecord): Promise<readonly Proved[]> {
    const rows = await this.equivocations.listOfTypes(this.db, 'reshare-');
    const pairs = [...rows.map((row) => [row.first_id, row.second_id] as const), ...ballots.brokenPromises];
    const texts = await this.statements.listTexts(this.db, pairs.flat());
    const proved = new Map<string, Proved>();
    for (const pair of pairs) {
      const statements = pair.flatMap((each) => texts.get(each) ?? []);
      const { body } = parseEnvelope(statements.at(-1) ?? '') as ParsedStatement<ReshareType>;
      const what = isReshareType(body.type) ? misconductIn(body.type) : null;
      if (what === null || body.reshareId !== id) continue;
      const { index } = body.signer;
      const key = `${what} ${String(index)}`;
      if (proved.has(key)) continue;
      const complaint = body.type === 'reshare-answer' ? [body.checkId] : [];
      const asked = await this.statements.listTexts(this.db, complaint);
      proved.set(key, { index, what, statements: [...statements, ...asked.values()] });
    }
    return [...proved.values()].toSorted((a, b) => a.index - b.index);
  }
}

/** All outcomes that new guardians have prepared. A share file lacks the shares for them, so a stranded reshare has none. */
function disputeOf(record: ReshareRecord): NonNullable<ReshareView['dispute']> {
  if (record.isStranded) return [];
  const outcomes = new Map([...record.prepared.values()].map((each) => [`${each.courseId} ${each.root}`, each]));
  return [...outcomes.values()].map(({ courseId, root }) => {
    return { courseId, root, words: wordsOf(courseId, root), prepared: [...record.preparedFor(courseId, root)] };
  });
}

function settlementsOf({ settlements }: ReshareRecord): ReshareView['settlements'] {
  return settlements.all().map(({ by, body: { courseId, root } }) => {
    return { index: by.index, words: courseId === null || root === null ? null : wordsOf(courseId, root) };
  });
}

/** The fingerprint covers course and root, because two courses can have the same root. */
const wordsOf = (courseId: string, root: string): string[] => [
  ...fingerprintOf(statementIdField.parse(encodeBase64url(sha256(utf8(`${courseId} ${root}`))))),
];

import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { type KeyQuestion, questionsOnItems, questionsOnUnusedReports } from '@wardkeep/operator';
import { isDatedSignature } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { DismissalService } from '../claims/pause/dismissal.service.js';
import type { ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { KeyReportsService } from '../claims/status/key-reports.service.js';
import { OverrideRecordService } from '../claims/status/override-record.service.js';
import { hasEnded } from './decision-views.js';

export interface AskedQuestion extends KeyQuestion {
  readonly id: string;
  readonly isDismissed: boolean;
}

/** Finds a case's questions about owner keys. They are derived, so stored cases get theirs after an upgrade too. */
@Injectable()
export class KeyQuestionsService {
  /** A case's page asks for its tasks and for its details, from one snapshot. */
  readonly #derived = new WeakMap<ClaimSnapshot, KeyQuestion[]>();

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly overrides: OverrideRecordService,
    private readonly reports: KeyReportsService,
    private readonly dismissals: DismissalService,
  ) {}

  async list(snapshot: ClaimSnapshot): Promise<AskedQuestion[]> {
    const questions =
      this.#derived.get(snapshot) ??
      (await (hasEnded(snapshot, this.clock.now()) ? this.#ofEnded(snapshot) : this.#ofLive(snapshot)));
    this.#derived.set(snapshot, questions);
    return Promise.all(
      questions.map(async (question) => {
        const { kind, ownerKey, occasion } = question;
        const id = encodeBase64url(sha256(utf8([snapshot.claim.claim_id, kind, ownerKey, occasion].join('/'))));
        return { ...question, id, isDismissed: await this.dismissals.isDismissed(id) };
      }),
    );
  }

  /** Only the claimant can sign a request for a release, and only once she has proved her words. */
  async #ofEnded({ claim, facts }: ClaimSnapshot): Promise<KeyQuestion[]> {
    const hasOpened = facts.releases.some(({ type }) => type === 'release-request');
    if (hasOpened || !facts.overrides.some(isDatedSignature)) return [];
    return questionsOnUnusedReports(await this.overrides.ofClaim(this.db, claim.claim_id));
  }

  async #ofLive({ claim, ballots, state, backups, wills }: ClaimSnapshot): Promise<KeyQuestion[]> {
    if (state.approvedAt === null) return [];
    const released = [...backups, ...wills].filter((each) => each.state.status === 'released');
    const items = [...backups, ...wills].filter((each) => released.every(({ backupId }) => backupId !== each.backupId));
    // A recovery's claimant is there to say what is hers, so only matches need the warning about other names.
    const matched = claim.kind === 'inheritance' ? items : items.filter((item) => wills.some((will) => will === item));
    const keys = new Set(matched.flatMap(({ record }) => record.policies.map(({ by }) => by)));
    const elsewhere = await this.reports.listOnKeys(this.db, [...keys]);
    return questionsOnItems({ claimId: claim.claim_id, kind: claim.kind, ballots }, items, elsewhere);
  }
}

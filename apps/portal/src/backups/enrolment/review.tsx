import type { FederationView } from '@wardkeep/client/browser';
import { normalizeIdentity } from '@wardkeep/protocol/internal';
import { useFormat, useNow, readableIdentity } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { draftOf } from '../../inheritance/plan/family-draft.js';
import { type Heirs, peopleOf, templateOf } from '../../inheritance/plan/heirs-choice.js';
import { waitingSecondsOf } from '../../inheritance/plan/plans.js';
import { Facts } from '../../shell/facts.js';
import { type DraftSecret, sizeOf } from './draft.js';
import type { OwnerDraft } from './owner-step.js';

interface ReviewProps {
  readonly federation: FederationView;
  readonly secret: DraftSecret;
  readonly owner: OwnerDraft;
  readonly heirs: Heirs | null;
  readonly unlock: 'phrase' | 'quorum';
  /** Whether only beneficiaries can open the backup. */
  readonly isWill: boolean;
  /** The owner's own waiting period for a recovery, which a renewal keeps. */
  readonly delaySeconds: number | undefined;
}

/** The summary before enrolment. It lists everyone involved, and does not show the secret. */
export function Review(props: ReviewProps): React.JSX.Element {
  const { federation, secret, owner, heirs, unlock, isWill, delaySeconds } = props;
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow();
  const { size, policies, guardians } = federation;
  const span = (seconds: number): string => (seconds === 0 ? t('review.noDelay') : format.duration(seconds * 1000));
  const lines = (texts: readonly string[]): React.JSX.Element[] => texts.map((text) => <div key={text}>{text}</div>);
  const kind = t(secret.passphrase === undefined ? `secret.names.${secret.kind}` : 'secret.withPassphrase');
  const details = [
    ...(kind === secret.label ? [] : [kind]),
    ...(secret.kind === 'file' ? [format.bytes(sizeOf(secret))] : []),
  ];
  const template = heirs === null ? null : templateOf(heirs);
  const readable = ({ identity }: Pick<typeof owner, 'identity'>): string =>
    readableIdentity({ identity, display: normalizeIdentity(identity, now).display });
  const people = heirs === null ? [] : peopleOf(heirs).map(readable);
  const informed = template === null ? [] : draftOf(template).informed.map(({ name }) => name);
  const reach = [owner.mail, owner.contact].filter((text) => text !== '');
  const facts: readonly (readonly [string, React.ReactNode] | null)[] = [
    [t('review.secret'), details.length === 0 ? secret.label : `${secret.label} (${details.join(', ')})`],
    [t('review.identity'), readable(owner)],
    [t('review.reach'), reach.length === 0 ? t('review.noContact') : lines(reach)],
    [
      t('review.beneficiary', { count: Math.max(1, people.length) }),
      people.length > 0 ? lines(people) : t(heirs === null ? 'review.nobody' : 'family.way.anyone'),
    ],
    informed.length === 0 ? null : [t('family.informed.title'), format.list(informed)],
    [
      t('review.guardians', { needed: size.approvalThreshold, all: size.guardians }),
      format.list(guardians.map(({ name }) => name)),
    ],
    [t('review.delay'), isWill ? t('review.noRecovery') : span(delaySeconds ?? policies.recoveryDelaySeconds)],
    heirs === null ? null : [t('review.waiting'), span(waitingSecondsOf(template, federation, unlock))],
  ];
  return (
    <section className="ward-card" aria-label={t('review.summary')}>
      <Facts facts={facts.filter((fact) => fact !== null)} />
    </section>
  );
}

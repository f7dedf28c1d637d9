import { Button } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { LIMITS, normalizeIdentity } from '@wardkeep/protocol/internal';
import { useFormat, useNow, readableIdentity } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { draftOf } from '../../inheritance/plan/family-draft.js';
import { type Heirs, peopleOf, templateOf } from '../../inheritance/plan/heirs-choice.js';
import { waitingSecondsOf } from '../../inheritance/plan/plans.js';
import { Facts } from '../../shell/facts.js';
import { type DraftSecret, sizeOf } from './draft.js';
import type { Owner, Reach } from './person.js';
import { reachText } from './read-reach.js';
import { StoredName } from './stored-name.js';

export interface ReviewProps {
  readonly federation: FederationView;
  readonly secret: DraftSecret;
  /** What the field of this screen holds. */
  readonly entered: Reach;
  /** What will be stored: a number or an address that the field lacks is that of her earlier backups. */
  readonly owner: Owner;
  readonly heirs: Heirs | null;
  readonly unlock: 'phrase' | 'quorum';
  /** Whether only beneficiaries can open the backup. */
  readonly isWill: boolean;
  readonly isByName: boolean;
  /** The owner's own waiting period for a recovery, which a renewal keeps. */
  readonly delaySeconds: number | undefined;
  /** Undefined if a slip has fixed the name. */
  readonly onChangeName: (() => void) | undefined;
}

/** The summary before enrolment. It names everyone who can claim the secret, and does not show the secret. */
export function Review(props: ReviewProps): React.JSX.Element {
  const { federation, secret, entered, owner, heirs, unlock, isWill, onChangeName } = props;
  const { t } = useTranslation('later');
  const format = useFormat();
  const now = useNow();
  const { size, policies } = federation;
  const shortest = props.isByName && policies.trial !== true ? LIMITS.recoveryDelaySeconds : 0;
  const delaySeconds = Math.max(shortest, props.delaySeconds ?? policies.recoveryDelaySeconds);
  const span = (seconds: number): string => (seconds === 0 ? t('review.noDelay') : format.duration(seconds * 1000));
  const lines = (texts: readonly string[]): React.JSX.Element[] => texts.map((text) => <div key={text}>{text}</div>);
  const kind = t(secret.passphrase === undefined ? `secret.names.${secret.kind}` : 'secret.withPassphrase');
  const details = [
    ...(kind === secret.label ? [] : [kind]),
    ...(secret.kind === 'file' ? [format.bytes(sizeOf(secret))] : []),
  ];
  const label = details.length === 0 ? secret.label : `${secret.label} (${details.join(', ')})`;
  const template = heirs === null ? null : templateOf(heirs);
  const readable = ({ identity }: Pick<typeof owner, 'identity'>): string =>
    readableIdentity({ identity, display: normalizeIdentity(identity, now).display });
  const people = heirs === null ? [] : peopleOf(heirs).map(readable);
  const informed = template === null ? [] : draftOf(template).informed.map(({ name }) => name);
  const unseen = (['mail', 'contact'] as const).flatMap((key) =>
    reachText(entered).includes(owner[key]) ? [] : owner[key],
  );
  const approval = { needed: size.approvalThreshold, all: size.guardians, wait: span(delaySeconds) };
  const name = (
    <StoredName identity={owner.identity} normalized={normalizeIdentity(owner.identity, now)}>
      {onChangeName && (
        <Button
          variant="subtle"
          size="sm"
          px="xs"
          flex="none"
          aria-label={t('review.changeNameLabel')}
          onClick={onChangeName}
        >
          {t('review.changeName')}
        </Button>
      )}
    </StoredName>
  );
  const facts: readonly (readonly [string, React.ReactNode] | null)[] = [
    [t('review.secretOf', { secret: label }), name],
    [
      t('review.delay'),
      isWill ? t('review.noRecovery') : t(delaySeconds === 0 ? 'review.approval' : 'review.approvalAndWait', approval),
    ],
    unseen.length === 0 ? null : [t('review.reach'), lines(unseen)],
    heirs === null
      ? null
      : [
          t('review.beneficiary', { count: Math.max(1, people.length) }),
          people.length > 0
            ? lines(people)
            : t(
                heirs.plan !== null && template?.paths.inheritance?.namesNobody
                  ? 'family.way.nobody'
                  : 'family.way.anyone',
              ),
        ],
    informed.length === 0 ? null : [t('family.informed.title'), format.list(informed)],
    heirs === null ? null : [t('review.waiting'), span(waitingSecondsOf(template, federation, unlock))],
  ];
  return (
    <section className="ward-card" aria-label={t('review.summary')}>
      <Facts facts={facts.filter((fact) => fact !== null)} />
    </section>
  );
}

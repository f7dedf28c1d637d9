import { Alert, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { encodeClaimCode, parseClaimContact } from '@wardkeep/protocol/internal';
import { CopyText, Icon, PublicWords, readableBirthDate, SectionCard, useFormat } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';
import { isAllByName } from './by-name/grounds-draft.js';
import { referenceOf } from './appointment.js';
import { readableName } from './readable-name.js';

interface IdentityFactsProps {
  /** Null if this node cannot decrypt it. */
  readonly identity: CaseView['identity'];
  /** False for a deceased person. */
  readonly hasContact?: boolean;
  readonly children?: ReactNode;
}

function IdentityFacts({ identity, hasContact = true, children }: IdentityFactsProps): React.JSX.Element {
  const { t } = useTranslation();
  if (identity === null) {
    return (
      <Alert color="red" icon={<Icon name="warning" />}>
        {t('case.identityMissing')}
      </Alert>
    );
  }
  const contact = parseClaimContact(identity.contact).text;
  return (
    <dl className="admin-facts">
      <Fact label={t('identity.surname')} value={identity.surname} isLarge />
      <Fact label={t('identity.givenNames')} value={identity.givenNames} isLarge />
      <Fact label={t('identity.dateOfBirth')} value={readableBirthDate(identity.dateOfBirth)} isLarge />
      <div>
        <dt>{t('case.letters')}</dt>
        <dd className="ward-mono">{identity.display ?? t('case.lettersNone')}</dd>
      </div>
      {hasContact ? <Fact label={t('case.contact')} value={contact === '' ? t('case.contactNone') : contact} /> : null}
      {children}
    </dl>
  );
}

interface Props {
  readonly caseView: CaseView;
}

function Opened({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <>
      <Fact label={t('case.opened')} value={format.time(caseView.openedAt)} />
      <div>
        <dt>{t('case.reference')}</dt>
        <dd className="ward-mono">{referenceOf(caseView.claimId)}</dd>
      </div>
    </>
  );
}

function Words({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('case.words')} text={t('case.wordsText')}>
      <PublicWords kind="verification" words={caseView.words} label={t('case.words')} />
      <Text size="sm" fw={600}>
        {t(isAllByName(caseView) ? 'byName.neverAsk' : 'case.neverAsk')}
      </Text>
    </SectionCard>
  );
}

export function JoinedHeirs({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <>
      {' '}
      {caseView.heirs?.joins.map(({ joinId, identity, words, joinedAt }) => (
        <SectionCard
          key={joinId}
          title={t('heirs.joined', { name: readableName(identity) ?? t('case.nameUnreadable') })}
          text={t('heirs.joinedText')}
        >
          <IdentityFacts identity={identity}>
            <Fact label={t('heirs.joinedAt')} value={format.time(joinedAt)} />
          </IdentityFacts>
          <PublicWords
            kind="verification"
            words={words}
            label={t('heirs.joinWords', { givenNames: identity?.givenNames ?? '?' })}
          />
        </SectionCard>
      ))}
    </>
  );
}

/** The deceased, the claimant and the heirs who joined. Each heir has their own verification words. */
function Heirs({ caseView, heirs }: Props & { readonly heirs: NonNullable<CaseView['heirs']> }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      <SectionCard title={t('heirs.dead')} text={t('heirs.deadText')}>
        {heirs.names.map(({ digest, identity }) => (
          <IdentityFacts key={digest} identity={identity} hasContact={false} />
        ))}
      </SectionCard>
      <SectionCard title={t('heirs.claimant')} text={t('case.whoText')}>
        <IdentityFacts identity={heirs.claimant}>
          <Opened caseView={caseView} />
        </IdentityFacts>
        <details className="ward-details ward-no-print">
          <summary>{t('heirs.lost')}</summary>
          <Text size="sm">{t('heirs.lostText')}</Text>
          <CopyText text={encodeClaimCode(caseView.claimId)} label={t('heirs.code')} />
        </details>
      </SectionCard>
      <JoinedHeirs caseView={caseView} />
    </>
  );
}

/** The people in a case, and the verification words that they read aloud. */
export function CasePersons({ caseView }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  if (caseView.erasedAt !== undefined)
    return <SectionCard title={t('case.who')} text={t('case.erased', { date: format.date(caseView.erasedAt) })} />;
  return (
    <>
      <Words caseView={caseView} />
      {caseView.heirs === null ? (
        <SectionCard title={t('case.who')} text={t('case.whoText')}>
          <IdentityFacts identity={caseView.identity}>
            <Opened caseView={caseView} />
          </IdentityFacts>
        </SectionCard>
      ) : (
        <Heirs caseView={caseView} heirs={caseView.heirs} />
      )}
    </>
  );
}

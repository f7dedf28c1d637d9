import { Alert, Text } from '@mantine/core';
import { type CaseView, encodeClaimCode, parseClaimContact } from '@wardkeep/protocol/internal';
import { CopyText, Icon, PublicWords, SectionCard, useFormat } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';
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
      <Fact label={t('identity.dateOfBirth')} value={identity.dateOfBirth} isLarge />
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
  readonly one: CaseView;
}

function Opened({ one }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <>
      <Fact label={t('case.opened')} value={format.time(one.openedAt)} />
      <div>
        <dt>{t('case.reference')}</dt>
        <dd className="ward-mono">{referenceOf(one.claimId)}</dd>
      </div>
    </>
  );
}

function Words({ one }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('case.words')} text={t('case.wordsText')}>
      <PublicWords kind="verification" words={one.words} label={t('case.words')} />
      <Text size="sm" fw={600}>
        {t('case.neverAsk')}
      </Text>
    </SectionCard>
  );
}

export function JoinedHeirs({ one }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <>
      {' '}
      {one.heirs?.joins.map(({ joinId, identity, words, joinedAt }) => (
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
function Heirs({ one, heirs }: Props & { readonly heirs: NonNullable<CaseView['heirs']> }): React.JSX.Element {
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
          <Opened one={one} />
        </IdentityFacts>
        <details className="ward-details ward-no-print">
          <summary>{t('heirs.lost')}</summary>
          <Text size="sm">{t('heirs.lostText')}</Text>
          <CopyText text={encodeClaimCode(one.claimId)} label={t('heirs.code')} />
        </details>
      </SectionCard>
      <JoinedHeirs one={one} />
    </>
  );
}

/** The people in a case, and the verification words that they read aloud. */
export function CasePersons({ one }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  if (one.erasedAt !== undefined)
    return <SectionCard title={t('case.who')} text={t('case.erased', { date: format.date(one.erasedAt) })} />;
  return (
    <>
      <Words one={one} />
      {one.heirs === null ? (
        <SectionCard title={t('case.who')} text={t('case.whoText')}>
          <IdentityFacts identity={one.identity}>
            <Opened one={one} />
          </IdentityFacts>
        </SectionCard>
      ) : (
        <Heirs one={one} heirs={one.heirs} />
      )}
    </>
  );
}

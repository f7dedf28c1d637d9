import { Alert, Button } from '@mantine/core';
import { encodeClaimCode, findClaimCode, verificationWords } from '@wardkeep/protocol/internal';
import { CopyText, Icon, Page, PublicWords, SectionCard } from '@wardkeep/ui';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { Waiting } from '../shell/waiting.js';
import { forgetOpenedCode, openedCode, openedLinks, wasDiverted } from './opened-link.js';
import { findPaper, type Flow } from './scanned-paper.js';

const ROUTES: Readonly<Record<Flow, string>> = { protect: '/protect', recover: '/recover', inherit: '/heirs' };
const CHOICES = [
  ['inherit', 'mail'],
  ['recover', 'key'],
  ['protect', 'shield'],
] as const;

/** Old kits, old letters and the invites of federations with open enrolment all carry the same code. */
function FlowChoice({ isLetter }: { readonly isLetter: boolean }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Page title={t('scanned.title')} text={t(isLetter ? 'scanned.letter' : 'scanned.text')}>
      <ul className="portal-doors">
        {CHOICES.filter(([flow]) => !isLetter || flow !== 'protect').map(([flow, icon]) => (
          <li key={flow}>
            <Link className="portal-door" to={ROUTES[flow]}>
              <Icon name={icon} size={28} />
              <span>
                <strong>{t(`scanned.${flow}.title`)}</strong>
                <span>{t(`scanned.${flow}.text`)}</span>
              </span>
            </Link>
          </li>
        ))}
      </ul>
    </Page>
  );
}

function OpenedInvite({ code }: { readonly code: string }): React.JSX.Element {
  const paper = findPaper(code);
  // Enrolment reports what is wrong with a damaged code.
  const flow = paper === null ? 'protect' : paper.flow;
  if (flow === null || wasDiverted()) return <FlowChoice isLetter={flow === 'inherit'} />;
  return <Navigate replace to={ROUTES[flow]} />;
}

/** Another person's claim, typically seen by a guardian who scanned its code with a phone. */
function ShownClaim({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { t } = useTranslation('heirs');
  return (
    <Page title={t('open.claimTitle')} text={t('open.claimText')}>
      <SectionCard title={t('open.words')} text={t('open.wordsText')}>
        <PublicWords kind="verification" words={verificationWords(claimId)} label={t('open.words')} />
      </SectionCard>
      <SectionCard title={t('open.guardian')} text={t('open.guardianText')}>
        <CopyText text={encodeClaimCode(claimId)} label={t('open.copy')} />
      </SectionCard>
      <SectionCard title={t('joining.scannedTitle')} text={t('joining.scannedText')}>
        <Button variant="default" component={Link} to={`/heirs/join/${claimId}`}>
          {t('joining.scannedGo')}
        </Button>
      </SectionCard>
      <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
        {t('open.notGuardian')}
      </Alert>
    </Page>
  );
}

function OpenedLink(): React.JSX.Element {
  const overview = useOverview();
  const [code] = useState(openedCode);
  const claimId = findClaimCode(code);
  useEffect(() => {
    // No form consumes a claim code. An invite is cleared once it has been used.
    if (claimId !== null) forgetOpenedCode();
  }, [claimId]);
  if (code === '') return <Navigate replace to="/" />;
  if (claimId === null) return <OpenedInvite code={code} />;
  if (overview.isPending) return <Waiting />;
  const isOwn = overview.data?.claims.some((claim) => claim.claimId === claimId) === true;
  return isOwn ? <Navigate replace to={`/claims/${claimId}`} /> : <ShownClaim claimId={claimId} />;
}

function onPopState(listener: () => void): () => void {
  window.addEventListener('popstate', listener);
  return () => window.removeEventListener('popstate', listener);
}

/** Redirects a link with a code to the page that handles the code. */
export default function OpenPage(): React.JSX.Element {
  // A second link has the same route as the first, so the router would keep showing the first.
  return <OpenedLink key={useSyncExternalStore(onPopState, openedLinks)} />;
}

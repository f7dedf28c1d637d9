import { Center, Modal } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { ErrorNotice, Boundary } from '@wardkeep/ui';
import { lazy, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate, Route, Routes, useLocation } from 'react-router';
import { useAdminQuery, useConditions, useFederation, useIsFirstRun, useMe, useOutlook } from './api/queries.js';
import { isUnreachable } from './api/request.js';
import { useRefusal } from './api/use-refusal.js';
import { OldPasskeys } from './modules/auth/old-passkeys.js';
import { SignInForm } from './modules/auth/sign-in-form.js';
import { SignInPage } from './modules/auth/sign-in-page.js';
import { StepUpProvider } from './modules/auth/step-up.js';
import { LanguageSync } from './modules/notifications/language-sync.js';
import { Frame } from './shell/frame.js';
import { Loading } from './shell/loading.js';
import { OutsideFrame } from './shell/outside-frame.js';

const SetupPage = lazy(() => import('./modules/auth/setup-page.js'));
const FirstRunPage = lazy(() => import('./modules/first-run/first-run-page.js'));
const RestorePage = lazy(() => import('./modules/share-files/restore-page.js'));
const RestoreReviewPage = lazy(() => import('./modules/share-files/restore-review-page.js'));
const InboxPage = lazy(() => import('./modules/cases/inbox-page.js'));
const CasePage = lazy(() => import('./modules/cases/case-page.js'));
const EstatePage = lazy(() => import('./modules/cases/inheritance/estate-page.js'));
const WaitingCase = lazy(() => import('./modules/cases/waiting-case.js'));
const FindPage = lazy(() => import('./modules/cases/find-page.js'));
const ErasuresPage = lazy(() => import('./modules/erasures/erasures-page.js'));
const DeathsPage = lazy(() => import('./modules/cases/deaths-page.js'));
const PracticePage = lazy(() => import('./modules/cases/practice-page.js'));
const HealthPage = lazy(() => import('./modules/monitoring/health-page.js'));
const MembersPage = lazy(() => import('./modules/members/members-page.js'));
const MemberPage = lazy(() => import('./modules/members/member-page.js'));
const NewMemberPage = lazy(() => import('./modules/members/new-member-page.js'));
const ListPage = lazy(() => import('./modules/members/list/list-page.js'));
const SlipsPage = lazy(() => import('./modules/members/slips/slips-page.js'));
const InvitesPage = lazy(() => import('./modules/federation/invites/invites-page.js'));
const FederationPage = lazy(() => import('./modules/federation/federation-page.js'));
const FoundingPage = lazy(() => import('./modules/federation/founding-page.js'));
const ResharePage = lazy(() => import('./modules/reshare/reshare-page.js'));
const LogPage = lazy(() => import('./modules/log/log-page.js'));
const OperatorsPage = lazy(() => import('./modules/auth/operators-page.js'));
const AccountPage = lazy(() => import('./modules/auth/account-page.js'));
const ShareFilesPage = lazy(() => import('./modules/share-files/share-files-page.js'));
const CopySetupPage = lazy(() => import('./modules/share-files/copies/copy-setup-page.js'));
const DrillPage = lazy(() => import('./modules/share-files/copies/drill-page.js'));
const MailPage = lazy(() => import('./modules/notifications/mail-page.js'));
const NodeKeyPage = lazy(() => import('./modules/seal/node-key-page.js'));
const UnsealPage = lazy(() => import('./modules/seal/unseal-page.js'));

function Waiting(): React.JSX.Element {
  return (
    <Center mih="40vh">
      <Loading />
    </Center>
  );
}

/** Redirects to an unfinished restore or first run, or to Health if it has a checklist or a raised condition; otherwise to the inbox, or to the founding page if there is no federation yet. */
function Start(): React.JSX.Element {
  const federation = useFederation();
  const conditions = useConditions();
  const outlook = useOutlook();
  const isFirstRun = useIsFirstRun();
  const isAdmin = useMe().data?.role === 'admin';
  const restore = useAdminQuery('restoreReview', { isWanted: isAdmin });
  if (isFirstRun === undefined || restore.isLoading) return <Waiting />;
  if (restore.data?.review) return <Navigate replace to="/restored" />;
  if (isFirstRun) return <Navigate replace to="/first-run" />;
  const hasChecklist = (outlook.data?.outlook?.checklist ?? null) !== null;
  if (hasChecklist || (conditions.data?.raised.length ?? 0) > 0) return <Navigate replace to="/conditions" />;
  if (federation.isPending || conditions.isPending || outlook.isPending) return <Waiting />;
  if (federation.data === undefined) return <ErrorNotice error={federation.error} />;
  return <Navigate replace to={federation.data.sealed ? '/cases' : '/founding'} />;
}

function Screens({ onRestore }: { readonly onRestore: (code: string) => void }): React.JSX.Element {
  const { pathname } = useLocation();
  return (
    <Boundary fallback={<Waiting />} resetKey={pathname}>
      <Routes>
        <Route path="/" element={<Start />} />
        <Route path="/cases" element={<InboxPage />} />
        <Route path="/cases/:claimId" element={<CasePage />} />
        <Route path="/cases/:claimId/estate" element={<EstatePage />} />
        <Route path="/waiting" element={<WaitingCase />} />
        <Route path="/find" element={<FindPage />} />
        <Route path="/erasures" element={<ErasuresPage />} />
        <Route path="/deaths" element={<DeathsPage />} />
        <Route path="/practice" element={<PracticePage />} />
        <Route path="/conditions" element={<HealthPage />} />
        <Route path="/usage" element={<HealthPage />} />
        <Route path="/backup-health" element={<HealthPage />} />
        <Route path="/members" element={<MembersPage />} />
        <Route path="/members/new" element={<NewMemberPage />} />
        <Route path="/members/list" element={<ListPage />} />
        <Route path="/members/slips" element={<SlipsPage />} />
        <Route path="/members/invites" element={<InvitesPage />} />
        <Route path="/members/:memberId" element={<MemberPage />} />
        <Route path="/federation" element={<FederationPage />} />
        <Route path="/renewal" element={<ResharePage />} />
        <Route path="/founding" element={<FoundingPage />} />
        <Route path="/first-run" element={<FirstRunPage onRestore={onRestore} />} />
        <Route path="/restored" element={<RestoreReviewPage />} />
        <Route path="/log" element={<LogPage />} />
        <Route path="/operators" element={<OperatorsPage />} />
        <Route path="/account" element={<AccountPage />} />
        <Route path="/share-files" element={<ShareFilesPage />} />
        <Route path="/storage" element={<CopySetupPage goal="storage" />} />
        <Route path="/rescue-sheet" element={<CopySetupPage goal="sheet" />} />
        <Route path="/drill" element={<DrillPage />} />
        <Route path="/mail" element={<MailPage />} />
        <Route path="/node-key" element={<NodeKeyPage />} />
        <Route path="*" element={<Navigate replace to="/" />} />
      </Routes>
    </Boundary>
  );
}

/** A dialog for an expired session, so that signing in again keeps the input on the open page, which it blurs. */
function SignInAgain(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Modal
      opened
      centered
      overlayProps={{ blur: 16 }}
      withCloseButton={false}
      onClose={() => undefined}
      title={t('signIn.againTitle')}
    >
      <SignInForm intro={t('signIn.againText')} />
    </Modal>
  );
}

/** Shows the unseal page, first-run setup, sign-in or the console, depending on the state of node and session. */
export function App(): React.JSX.Element {
  const me = useMe();
  const refusal = useRefusal(me);
  const isSealed = refusal === 'SEALED';
  const isOut = refusal === 'UNAUTHENTICATED';
  const setup = useAdminQuery('setup', { isWanted: isOut && me.data === undefined });
  const queries = useQueryClient();
  const [restoreCode, setRestoreCode] = useState<string | null>(null);
  const [keptCode, setKeptCode] = useState('');
  // The node's responses change during a restore, and must not replace the page that runs it.
  if (restoreCode !== null) {
    const leave = (code = ''): void => {
      setKeptCode(code);
      void queries.resetQueries();
      setRestoreCode(null);
    };
    return (
      <OutsideFrame>
        <Boundary fallback={<Waiting />}>
          <RestorePage code={restoreCode} onLeave={leave} />
        </Boundary>
      </OutsideFrame>
    );
  }
  if (me.data !== undefined && !isSealed) {
    return (
      <StepUpProvider>
        <Frame me={me.data}>
          <OldPasskeys />
          <Screens onRestore={setRestoreCode} />
        </Frame>
        {isOut ? <SignInAgain /> : <LanguageSync />}
      </StepUpProvider>
    );
  }
  if (me.isPending || (isOut && setup.isPending)) return <Waiting />;
  if (isOut && setup.isLoadingError && isUnreachable(setup.error)) {
    return (
      <OutsideFrame>
        <ErrorNotice error={setup.error} />
      </OutsideFrame>
    );
  }
  return (
    <OutsideFrame>
      <Boundary fallback={<Waiting />}>
        {isSealed ? <UnsealPage /> : null}
        {isOut || isSealed ? null : <ErrorNotice error={me.error} />}
        {isOut && setup.data?.needsOperator === true ? (
          <SetupPage setup={setup.data} code={keptCode} onRestore={() => setRestoreCode('')} />
        ) : null}
        {isOut && setup.data?.needsOperator !== true ? <SignInPage nodeName={setup.data?.nodeName ?? ''} /> : null}
      </Boundary>
    </OutsideFrame>
  );
}

import { BrowserError } from '@wardkeep/client/browser';
import { browserSupport } from '@wardkeep/client/internal';
import { ErrorNotice, Page } from '@wardkeep/ui';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate, Outlet, Route, Routes } from 'react-router';
import { ProtectPage } from './backups/enrolment/protect-page.js';
import { LinkedAddresses } from './links/linked-addresses.js';
import { OpenPage } from './links/open-page.js';
import { CheckFirst } from './shell/check-first.js';
import { Frame } from './shell/frame.js';
import { hasWebStorage } from './shell/browser-checks.js';
import { Waiting } from './shell/waiting.js';
import { StartPage } from './start/start-page.js';

const EnrolmentPage = lazy(() => import('./backups/enrolment/enrolment-page.js'));
const KitPage = lazy(() => import('./kit/kit-page.js'));
const SplitPage = lazy(() => import('./kit/split-page.js'));
const SheetsPage = lazy(() => import('./kit/sheets-page.js'));
const BackupsPage = lazy(() => import('./backups/backups-page.js'));
const RehearsalPage = lazy(() => import('./backups/rehearsal/rehearsal-page.js'));
const ChangePage = lazy(() => import('./backups/change-page.js'));
const NamePage = lazy(() => import('./backups/name-page.js'));
const DeletePage = lazy(() => import('./backups/delete-page.js'));
const WarningsPage = lazy(() => import('./backups/warnings-page.js'));
const InheritancePage = lazy(() => import('./inheritance/plan/inheritance-page.js'));
const AddItemPage = lazy(() => import('./inheritance/plan/add-item-page.js'));
const TestPhrasePage = lazy(() => import('./inheritance/plan/test-phrase-page.js'));
const FamilyPage = lazy(() => import('./inheritance/plan/family-page.js'));
const LettersPage = lazy(() => import('./inheritance/plan/letters-page.js'));
const ReviewPage = lazy(() => import('./inheritance/plan/review-page.js'));
const FormerHomePage = lazy(() => import('./leaving/former-home-page.js'));
const MovePage = lazy(() => import('./backups/move-page.js'));
const ShowPage = lazy(() => import('./transfer/show-page.js'));
const ScanPage = lazy(() => import('./transfer/scan-page.js'));
const RecoverPage = lazy(() => import('./recovery/recover-page.js'));
const ClaimPages = lazy(() => import('./leaving/claim-pages.js'));
const ClaimPage = lazy(() => import('./recovery/claim-page.js'));
const CorrectPage = lazy(() => import('./recovery/correct-page.js'));
const HeirsPages = lazy(() => import('./inheritance/claim/heirs-pages.js'));

const problem = browserSupport().problem ?? (hasWebStorage() ? null : 'STORAGE_UNAVAILABLE');

/** Shown before any input is requested, because this browser can neither protect nor recover a backup. */
function Unsupported({ code }: { readonly code: BrowserError['code'] }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Page title={t('unsupported.title')} text={t('unsupported.text')}>
      <ErrorNotice error={new BrowserError(code, window.location.origin)} />
    </Page>
  );
}

/** Suspends until the messages of the screens after the start page have loaded. */
function WithLaterMessages(): React.JSX.Element {
  useTranslation('later');
  return <Outlet />;
}

export function App(): React.JSX.Element {
  if (problem !== null) {
    return (
      <Frame>
        <Unsupported code={problem} />
      </Frame>
    );
  }
  return (
    <Frame>
      <LinkedAddresses />
      <Suspense fallback={<Waiting />}>
        <Routes>
          <Route path="/" element={<StartPage />} />
          <Route element={<CheckFirst />}>
            {/* An invite's first screen is part of the first load. */}
            <Route path="/open" element={<OpenPage />} />
            <Route path="/protect" element={<ProtectPage />} />
            <Route element={<WithLaterMessages />}>
              <Route path="/enrolments/:backupId" element={<EnrolmentPage />} />
              <Route path="/kit/:federationId" element={<KitPage />} />
              <Route path="/kit/:federationId/split" element={<SplitPage />} />
              <Route path="/sheets" element={<SheetsPage />} />
              <Route path="/backups" element={<BackupsPage />} />
              <Route path="/backups/:backupId/rehearse" element={<RehearsalPage />} />
              <Route path="/backups/:backupId/change" element={<ChangePage />} />
              <Route path="/backups/:backupId/name" element={<NamePage />} />
              <Route path="/backups/:backupId/delete" element={<DeletePage />} />
              <Route path="/backups/:backupId/warnings" element={<WarningsPage />} />
              <Route path="/backups/:backupId/family" element={<FamilyPage />} />
              <Route path="/backups/:backupId/beneficiaries" element={<FamilyPage isPeopleOnly />} />
              <Route path="/backups/:backupId/who" element={<FamilyPage isPeopleOnly isOneItem />} />
              <Route path="/inheritance/letters" element={<LettersPage />} />
              <Route path="/backups/:backupId/letters" element={<LettersPage />} />
              <Route path="/backups/:backupId/review" element={<ReviewPage />} />
              <Route path="/inheritance" element={<InheritancePage />} />
              <Route path="/inheritance/new" element={<ProtectPage key="beneficiary" forBeneficiary />} />
              <Route path="/inheritance/include/:backupId" element={<ChangePage forPlan />} />
              <Route path="/inheritance/:backupId/item" element={<AddItemPage />} />
              <Route path="/inheritance/:backupId/will" element={<AddItemPage isWill />} />
              <Route path="/inheritance/:backupId/phrase" element={<TestPhrasePage />} />
              <Route path="/move" element={<MovePage />} />
              <Route path="/move/show" element={<ShowPage />} />
              <Route path="/move/scan" element={<ScanPage />} />
              <Route path="/leave/:federationId" element={<FormerHomePage />} />
              <Route path="/recover" element={<RecoverPage />} />
              <Route element={<ClaimPages />}>
                <Route path="/claims/:claimId" element={<ClaimPage />} />
                <Route path="/claims/:claimId/correct" element={<CorrectPage />} />
                <Route path="/heirs/*" element={<HeirsPages />} />
              </Route>
            </Route>
          </Route>
          <Route path="*" element={<Navigate replace to="/" />} />
        </Routes>
      </Suspense>
    </Frame>
  );
}

import type { FederationView } from '@wardkeep/client/browser';
import { encodeClaimCode, findClaimCode } from '@wardkeep/protocol/internal';
import { ErrorNotice, Page, QrScanner, SectionCard, UnsavedInputGuard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams } from 'react-router';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { useFreshOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { useSessionState } from '../../backups/enrolment/session-state.js';
import { takeGuardians } from '../../links/opened-link.js';
import { usePlace } from '../../shell/use-place.js';
import { contactOf, NO_DRAFT } from './draft.js';
import { FindGuardians } from './find-guardians.js';
import { GuardianList } from './guardian-list.js';
import { SelfForm } from './who-form.js';

function ScanClaim(): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const [isWrong, setWrong] = useState(false);
  const take = (text: string): boolean => {
    const claimId = findClaimCode(takeGuardians(text));
    setWrong(claimId === null);
    if (claimId !== null) void navigate(`/heirs/join/${claimId}`);
    return claimId !== null;
  };
  return (
    <Page title={t('joining.scanTitle')} text={t('joining.scanText')}>
      <SectionCard title={t('joining.codeTitle')}>
        <QrScanner
          label={t('joining.codeInput')}
          action={t('shell.next')}
          onText={take}
          error={isWrong ? t('joining.noCode') : null}
        />
      </SectionCard>
    </Page>
  );
}

function Join({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const navigate = useNavigate();
  const task = useTask();
  const readOverview = useFreshOverview();
  /** Empty until a federation is chosen. */
  const [{ federation }, setPlace] = usePlace<{ readonly federation?: FederationView }>('step', {});
  const [self, keepSelf, forgetSelf] = useSessionState(`wardkeep-joining${claimId}`, NO_DRAFT.self);
  if (federation === undefined) {
    return (
      <FindGuardians
        title={t('heirs.findTitle')}
        text={t('joining.findText')}
        checkText={t('joining.checkText')}
        onFound={(found) => setPlace({ federation: found })}
      />
    );
  }
  if (task.isRunning) {
    return (
      <Page key="run" title={t('heirs.runTitle')} text={t('joining.runText')}>
        <GuardianProgress progress={task.progress} federation={federation} />
      </Page>
    );
  }
  return (
    <UnsavedInputGuard isStored={false}>
      <Page key="identity" title={t('heirs.selfTitle')} text={t('heirs.selfText')}>
        <ErrorNotice error={task.error} />
        <SelfForm
          self={self}
          next={t('joining.go')}
          emailHint={t('joining.emailHint')}
          onTyped={keepSelf}
          onBack={() => void navigate(-1)}
          onDone={() =>
            void task.run(async (client, options) => {
              const { federationId } = federation;
              const details = { identity: self.identity, contact: contactOf(self, i18n.language) };
              await client.joinClaim({ claim: encodeClaimCode(claimId), ...details, federationId }, options);
              forgetSelf();
              // The next page redirects if the claim is not in the overview.
              await readOverview();
              await navigate(`/heirs/joined/${claimId}`, { replace: true });
            })
          }
        />
        <GuardianList federation={federation} />
      </Page>
    </UnsavedInputGuard>
  );
}

/** Joins another beneficiary's claim from this device. */
export default function JoinPage(): React.JSX.Element {
  const { claimId } = useParams();
  return claimId === undefined ? <ScanClaim /> : <Join claimId={claimId} />;
}

import { Alert, Anchor, Button, Stack, Text, TextInput } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { findClaimCode, isClosedStatus } from '@wardkeep/protocol/internal';
import { AS_TYPED, Icon, Page, readableIdentity, SectionCard, UnsavedInputGuard } from '@wardkeep/ui';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { useSessionState } from '../../backups/enrolment/session-state.js';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { useFreshOverview, useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { findPaper } from '../../links/scanned-paper.js';
import { usePlace } from '../../shell/use-place.js';
import { claimOf, type HeirsDraft, NO_DRAFT, withPaper } from './draft.js';
import { FindGuardians } from './find-guardians.js';
import { GuardianList } from './guardian-list.js';
import { DeadForm, SelfForm } from './who-form.js';
import { needsAdmissionCode, OpenClaimError } from '../../recovery/open-claim-error.js';
import { fullName } from '../../shell/full-name.js';

/** Empty until a federation is chosen. */
interface Place {
  readonly who?: 'dead' | 'self';
  readonly federation?: FederationView;
}

/** Leads back to this device's claims, because people return by scanning the letter again. */
function ExistingClaims(): React.JSX.Element {
  const { t } = useTranslation();
  const claims = useOverview().data?.claims ?? [];
  return (
    <>
      {claims.map(({ claimId, status, sent }) =>
        !sent?.heir || isClosedStatus(status) ? null : (
          <Alert key={claimId} variant="light" role="note" icon={<Icon name="info" />}>
            <Stack gap="xs" align="flex-start">
              <Text size="sm">{t('heirs.existing', { name: fullName(sent.identity) })}</Text>
              <Button component={Link} to={`/heirs/${claimId}`}>
                {t('heirs.toExisting')}
              </Button>
            </Stack>
          </Alert>
        ),
      )}
    </>
  );
}

/** Shows whose inheritance is claimed, so that nobody mistakes the form below it for the deceased's. */
function Deceased({
  draft,
  onChange,
}: {
  readonly draft: HeirsDraft;
  readonly onChange: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <SectionCard title={t('heirs.sent.dead')}>
      <Text style={{ overflowWrap: 'anywhere' }}>{readableIdentity({ identity: draft.dead })}</Text>
      <div>
        <Button variant="default" onClick={onChange}>
          {t('heirs.changeDead')}
        </Button>
      </div>
    </SectionCard>
  );
}

/** Opens an inheritance claim. */
export default function OpenPage(): React.JSX.Element {
  const { t, i18n } = useTranslation();
  const navigate = useNavigate();
  const task = useTask();
  const readOverview = useFreshOverview();
  const [{ who, federation }, setPlace] = usePlace<Place>('step', {});
  const [draft, keep, forget] = useSessionState('wardkeep-inheritance', NO_DRAFT);
  const [code, setCode] = useState('');
  const [earlier, setEarlier] = useState('');
  const continues = findClaimCode(earlier);
  const isEarlierWrong = continues === null && earlier.trim() !== '';
  // A known federation is found in the same event as its code, before `draft` has been updated.
  const isFromPaper = useRef(draft.isFromPaper);
  if (federation === undefined) {
    return (
      <FindGuardians
        title={t('heirs.findTitle')}
        text={t('heirs.findText')}
        checkText={t('heirs.checkText')}
        notice={<ExistingClaims />}
        onCode={(text) => {
          const filled = withPaper(draft, findPaper(text));
          isFromPaper.current = filled.isFromPaper;
          keep(filled);
        }}
        onFound={(found) => setPlace({ who: isFromPaper.current ? 'self' : 'dead', federation: found })}
      >
        <Text size="sm">
          {t('heirs.orJoin')}{' '}
          <Anchor component={Link} to="/heirs/join">
            {t('heirs.toJoin')}
          </Anchor>
        </Text>
      </FindGuardians>
    );
  }
  const back = (): void => void navigate(-1);
  const open = (): void => {
    if (isEarlierWrong) return;
    void task.run(async (client, options) => {
      const admissionCode = code.trim();
      const { claimId } = await client.openClaim(
        {
          federationId: federation.federationId,
          ...claimOf(draft, i18n.language, continues),
          ...(admissionCode === '' ? {} : { admissionCode }),
        },
        options,
      );
      forget();
      // The next page redirects if the claim is not in the overview.
      await readOverview();
      await navigate(`/heirs/${claimId}`, { replace: true });
    });
  };
  if (task.isRunning) {
    return (
      <Page key="run" title={t('heirs.runTitle')} text={t('heirs.runText')}>
        <GuardianProgress progress={task.progress} federation={federation} />
      </Page>
    );
  }
  if (who === 'dead' || fullName(draft.dead) === '') {
    return (
      <UnsavedInputGuard key="dead" isStored={false}>
        <Page title={t('heirs.deadTitle')} text={t('heirs.deadText')}>
          <DeadForm draft={draft} onTyped={keep} onBack={back} onDone={() => setPlace({ who: 'self', federation })} />
          <GuardianList federation={federation} />
        </Page>
      </UnsavedInputGuard>
    );
  }
  return (
    <UnsavedInputGuard key="self" isStored={false}>
      <Page title={t('heirs.selfTitle')} text={t('heirs.selfText')}>
        <OpenClaimError error={task.error} />
        <SelfForm
          self={draft.self}
          onTyped={(self) => keep({ ...draft, self })}
          onBack={back}
          onDone={open}
          next={t('heirs.send')}
          emailHint={t('heirs.emailHint')}
        >
          <Deceased draft={draft} onChange={() => setPlace({ who: 'dead', federation })} />
          <details className="ward-details" open={needsAdmissionCode(task.error)}>
            <summary>{t('heirs.hasCode')}</summary>
            <Stack gap="md">
              <TextInput
                label={t('heirs.code')}
                description={t('heirs.codeHint')}
                {...AS_TYPED}
                value={code}
                autoComplete="off"
                onChange={(event) => setCode(event.currentTarget.value)}
              />
              <TextInput
                label={t('heirs.againCode')}
                description={t('heirs.againHint')}
                error={isEarlierWrong ? t('heirs.againWrong') : null}
                {...AS_TYPED}
                value={earlier}
                autoComplete="off"
                onChange={(event) => setEarlier(event.currentTarget.value)}
              />
            </Stack>
          </details>
        </SelfForm>
        <GuardianList federation={federation} />
      </Page>
    </UnsavedInputGuard>
  );
}

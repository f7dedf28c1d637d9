import { Button, Stack, Text, TextInput } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { encodeClaimContact } from '@wardkeep/protocol/internal';
import { AS_TYPED, Hint, Page, UnsavedInputGuard, useNow } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import type { Person } from '../backups/enrolment/person.js';
import { FingerprintCheck } from '../backups/enrolment/federation-check.js';
import { IdentityForm } from '../backups/enrolment/identity-form.js';
import { InviteStep } from '../backups/enrolment/invite-step.js';
import { useSessionPerson } from '../backups/enrolment/session-state.js';
import { GuardianProgress } from '../device/guardian-progress.js';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { openedCode } from '../links/opened-link.js';
import { divertLetter } from '../links/opened-paper.js';
import { findPaperWords, type PaperWords } from '../links/paper-words.js';
import { findPaper } from '../links/scanned-paper.js';
import { Problem } from '../shell/problem.js';
import { usePlace } from '../shell/use-place.js';
import { Waiting } from '../shell/waiting.js';
import { EvidenceField, type ChosenDocument } from './evidence-field.js';
import { InheritanceHint } from './inheritance-hint.js';
import { SpellingsOffer } from './other-spellings.js';
import { needsAdmissionCode, OpenClaimError } from './open-claim-error.js';
import { likelySpellings, openSpellings } from './spellings.js';

interface Found {
  readonly step: 'claim';
  readonly federation: FederationView;
  /** Set if only one node vouches for the federation. It is joined after the fingerprint check. */
  readonly invite: string | null;
  readonly paper?: PaperWords | undefined;
}

export default function RecoverPage(): React.JSX.Element {
  const { t, i18n } = useTranslation(['app', 'later']);
  const navigate = useNavigate();
  const overview = useOverview();
  const task = useTask();
  const [place, setPlace] = usePlace<{ readonly step: 'find' } | Found>('step', { step: 'find' });
  const [opened] = useState(openedCode);
  const [person, keepPerson, forgetPerson] = useSessionPerson();
  const [comparedConfig, setComparedConfig] = useState<string | null>(null);
  const [documents, setDocuments] = useState<readonly ChosenDocument[]>([]);
  const [withSpellings, setWithSpellings] = useState(true);
  const now = useNow();
  const [code, setCode] = useState('');
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  if (place.step === 'find') {
    const onJoined = (federation: FederationView, _isKnown: boolean, scanned: string): void => {
      // The holder of an opened letter has already been asked which flow they mean.
      if (scanned !== opened && divertLetter(scanned, 'recover')) return;
      const identity = findPaper(scanned)?.owner ?? null;
      if (identity !== null) keepPerson({ ...person, identity });
      setPlace({ step: 'claim', federation, invite: null, paper: findPaperWords(scanned, federation) });
    };
    return (
      <Page key="find" title={t('recover.findTitle')} text={t('recover.findText')}>
        <InviteStep
          overview={overview.data}
          onJoined={onJoined}
          onFound={(federation, invite) => setPlace({ step: 'claim', federation, invite })}
        />
        <Button variant="subtle" component={Link} to="/sheets">
          {t('recover.sheets')}
        </Button>
        <InheritanceHint />
      </Page>
    );
  }
  const { federation, invite } = place;
  const { federationId, configId } = federation;
  const { backups, claims } = overview.data;
  // Joining alone proves nothing: an opened link joins before anyone has compared the fingerprint.
  const isTrusted = invite === null && [...backups, ...claims].some((each) => each.federationId === federationId);
  const isCompared = comparedConfig === configId;
  const open = (who: Person): void => {
    void task.run(async (client, options) => {
      if (invite !== null) await client.join(invite, options);
      const contact = encodeClaimContact(who.contact, i18n.language);
      const { claimId } = await client.openClaim(
        {
          federationId,
          identity: who.identity,
          contact,
          evidence: documents.map(({ name, input }) => ({ ...input, name })),
          ...(code.trim() === '' ? {} : { admissionCode: code.trim() }),
        },
        options,
      );
      forgetPerson();
      try {
        if (withSpellings) await openSpellings(likelySpellings(who.identity, now), { federationId, contact });
      } finally {
        // The first claim stands, and its page offers every spelling that has none.
        if (options.signal?.aborted !== true) await navigate(`/claims/${claimId}`, { replace: true });
      }
    });
  };
  if (task.isRunning) {
    return (
      <Page key="run" title={t('recover.runTitle')} text={t('recover.runText')}>
        <GuardianProgress progress={task.progress} federation={federation} />
      </Page>
    );
  }
  return (
    <UnsavedInputGuard isStored={false}>
      <Page key="identity" title={t('recover.identityTitle')}>
        <InheritanceHint />
        <OpenClaimError error={task.error} />
        {isTrusted ? null : (
          <FingerprintCheck
            federation={federation}
            mustCompare={invite !== null}
            paper={place.paper}
            checked={isCompared}
            onChange={(checked) => setComparedConfig(checked ? configId : null)}
          />
        )}
        <Text>{t('recover.identityText')}</Text>
        <IdentityForm
          initial={person}
          contactHint={t('recover.contactHint')}
          next={t('recover.open')}
          onTyped={keepPerson}
          disabled={!isTrusted && !isCompared}
          onBack={() => void navigate(-1)}
          onDone={open}
        >
          <SpellingsOffer
            spellings={likelySpellings(person.identity, now)}
            checked={withSpellings}
            onChange={setWithSpellings}
          />
          <details className="ward-details" open={needsAdmissionCode(task.error)}>
            <summary>{t('recover.more')}</summary>
            <Stack gap="lg">
              <EvidenceField documents={documents} onChange={setDocuments} />
              <TextInput
                label={t('recover.code')}
                description={t('recover.codeHint')}
                {...AS_TYPED}
                value={code}
                autoComplete="off"
                onChange={(event) => setCode(event.currentTarget.value)}
              />
            </Stack>
          </details>
          {isTrusted || isCompared ? null : <Hint>{t('recover.compareFirst')}</Hint>}
        </IdentityForm>
        {task.error === null ? null : (
          <Button variant="subtle" onClick={task.reset}>
            {t('shell.hideError')}
          </Button>
        )}
      </Page>
    </UnsavedInputGuard>
  );
}

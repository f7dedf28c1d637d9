import { Button, Stack, Text } from '@mantine/core';
import { type DeviceOverview, type FederationView, inviteVia } from '@wardkeep/client/browser';
import { looksLikeAddress } from '@wardkeep/protocol/internal';
import { errorCode, ErrorNotice, Icon, QrScanner, SectionCard } from '@wardkeep/ui';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { homeUrl } from '../../device/home.js';
import { useTask } from '../../device/use-task.js';
import { forgetOpenedCode, openedCode } from '../../links/opened-link.js';
import { findPaper } from '../../links/scanned-paper.js';
import { HomeFederation } from './home-federation.js';
import { KeptCode } from './kept-code.js';

/** Errors that mean an invite's addresses are dead, or lead to another federation or an outdated node. */
const OUTDATED_ADDRESSES: ReadonlySet<string> = new Set(['TOO_FEW_GUARDIANS', 'WRONG_FEDERATION', 'EPOCH_STALE']);

interface InviteStepProps {
  readonly overview: DeviceOverview;
  /** `code` is the text that was typed, scanned or opened; it is empty for a known federation. */
  readonly onJoined: (federation: FederationView, isKnown: boolean, code: string) => void;
  /** Called when a code could not be used, and this step shows why. */
  readonly onFailed?: () => void;
  /** Whether a backup follows, so that an expired, revoked or used-up invite is an error. */
  readonly isForEnrolment?: boolean;
  /** If set, a guardian's URL is accepted too, and its federation is looked up. */
  readonly onFound?: (federation: FederationView, invite: string) => void;
}

/** Asks for an invite, or for a federation that this device already knows. An opened link is used at once. */
export function InviteStep({
  overview,
  onJoined,
  onFound,
  onFailed,
  isForEnrolment = false,
}: InviteStepProps): React.JSX.Element {
  const { t } = useTranslation();
  const task = useTask();
  // A code whose guardians did not respond, kept to be tried again or at another address.
  const [unanswered, setUnanswered] = useState<string | null>(null);
  const needsInvite = ({ isWindingDown }: FederationView): boolean => isForEnrolment && !isWindingDown;
  const join = (invite: string, address?: string): void => {
    void task.run(async (client, options) => {
      try {
        const joined = await (address === undefined
          ? client.joinFromPage(invite, homeUrl(), options)
          : client.join(inviteVia(invite, address), options));
        forgetOpenedCode();
        // A letter leads to another flow.
        if (needsInvite(joined) && findPaper(invite)?.flow !== 'inherit')
          await client.checkInvite(joined.federationId, options);
        onJoined(joined, false, invite);
      } catch (error) {
        if (OUTDATED_ADDRESSES.has(errorCode(error))) setUnanswered(invite);
        onFailed?.();
        throw error;
      }
    });
  };
  const take = (text: string): boolean => {
    if (onFound !== undefined && looksLikeAddress(text)) {
      void task.run(async (client, options) => {
        const found = await client.findFederation(text, options);
        onFound(found.federation, found.invite);
      });
    } else join(text);
    return false;
  };
  const choose = (known: FederationView): void => {
    void task.run(async (client, options) => {
      // The federation may have changed or started winding down. Falls back to the stored view if the refresh fails.
      const now = await client.refreshFederation(known.federationId, options).catch(() => known);
      if (needsInvite(now)) await client.checkInvite(now.federationId, options);
      if (options.signal?.aborted !== true) onJoined(now, true, '');
    });
  };
  const [opened] = useState(openedCode);
  const takeOpened = useEffectEvent(() => take(opened));
  useEffect(() => {
    if (opened === '') return undefined;
    // Deferred, because a development build mounts twice and would abort the first request.
    const timer = setTimeout(takeOpened);
    return () => clearTimeout(timer);
  }, [opened]);
  const dropCode = (): void => {
    forgetOpenedCode();
    setUnanswered(null);
    task.reset();
  };
  const what = onFound === undefined ? 'invite' : 'inviteOrUrl';
  // Parts are hidden rather than unmounted, so that the input survives a failure.
  return (
    <>
      {task.isRunning ? <GuardianProgress progress={task.progress} /> : null}
      <Stack gap="lg" display={task.isRunning ? 'none' : undefined}>
        {unanswered === null ? (
          <ErrorNotice error={task.error} />
        ) : (
          <KeptCode
            code={unanswered}
            error={task.error}
            onRetry={(address) => join(unanswered, address)}
            onDrop={dropCode}
          />
        )}
        {/* Each of these would replace a kept code, and with it the check of the guardians. */}
        <Stack gap="lg" display={unanswered === null ? undefined : 'none'}>
          {onFound === undefined ? null : <HomeFederation known={overview.federations} onFound={onFound} />}
          {overview.federations.length === 0 ? null : (
            <SectionCard title={t('join.known')}>
              <Stack gap="sm">
                {overview.federations.map((federation) => (
                  <Button
                    key={federation.federationId}
                    variant="light"
                    size="lg"
                    leftSection={<Icon name="network" />}
                    onClick={() => choose(federation)}
                  >
                    {federation.name}
                  </Button>
                ))}
              </Stack>
            </SectionCard>
          )}
          <QrScanner label={t(`join.${what}Label`)} initial={opened} action={t('shell.next')} onText={take} />
          <details className="ward-details">
            <summary>{t('join.help')}</summary>
            <Stack gap="sm">
              <Text size="sm">{t(`join.${what}Text`)}</Text>
              <Text size="sm">{t('join.ownCopy')}</Text>
            </Stack>
          </details>
        </Stack>
      </Stack>
    </>
  );
}

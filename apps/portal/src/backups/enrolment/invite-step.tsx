import { Button, Stack, Text } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import {
  encodeInvite,
  type IdentityInput,
  looksLikeAddress,
  parseInvite,
  parseNodeAddress,
  splitLink,
} from '@wardkeep/protocol/internal';
import { errorCode, ErrorNotice, Icon, QrScanner } from '@wardkeep/ui';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { useTask } from '../../device/use-task.js';
import { addressesFor, addressesIn, findLinkedGuardians } from '../../links/linked-guardians.js';
import { forgetOpenedCode, linkedText, openedCode, takeGuardians } from '../../links/opened-link.js';
import { PrivateNetworkNotice } from '../../links/private-network-notice.js';
import { findPaper } from '../../links/scanned-paper.js';
import { useLinkedGuardians } from '../../links/use-linked-guardians.js';
import { KeptCode } from './kept-code.js';
import { KnownGuardians } from './known-guardians.js';

/** Errors that mean an invite's addresses are dead, or lead to another federation or an outdated node. */
const OUTDATED_ADDRESSES: ReadonlySet<string> = new Set(['TOO_FEW_GUARDIANS', 'WRONG_FEDERATION', 'EPOCH_STALE']);

const UNREACHED: ReadonlySet<string> = new Set(['GUARDIAN_UNREACHABLE', 'TOO_FEW_GUARDIANS']);

/** Asks only the entered addresses, so that a wrong one is reported at once. */
const redirected = (invite: string, entry: string): string =>
  encodeInvite({ ...parseInvite(invite), guardianUrls: addressesIn(entry).map(parseNodeAddress) });

interface InviteStepProps {
  readonly overview: DeviceOverview;
  /** `code` is the text that was typed, scanned or opened; it is empty for a known federation, which may come with its `owner`. */
  readonly onJoined: (federation: FederationView, isKnown: boolean, code: string, owner?: IdentityInput) => void;
  /** Called when a code could not be used, and this step shows why. */
  readonly onFailed?: () => void;
  /** Whether a backup follows, so that an expired, revoked or used-up invite is an error. */
  readonly isForEnrolment?: boolean;
  /** If set, a guardian's URL or a link's guardians are accepted too, and their federation is looked up. */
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
  const join = (invite: string, entry?: string): void => {
    void task.run(async (client, options) => {
      try {
        const joined = await (entry === undefined
          ? client.joinVia(invite, addressesFor(invite, findLinkedGuardians(linkedText()?.text)), options)
          : client.join(redirected(invite, entry), options));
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
  /** Looks up a federation that nothing vouches for. The caller joins it once she has compared the fingerprint. */
  const look = (addressOrCode: string): void =>
    void task.run(async (client, options) => {
      const found = await (looksLikeAddress(addressOrCode)
        ? client.findFederation(addressOrCode, options)
        : client.findLinkedFederation(addressOrCode, options));
      onFound?.(found.federation, found.invite);
    });
  const take = (text: string): boolean => {
    const rest = takeGuardians(text);
    // The link of a mail or a claim has no invite of its own.
    const guardians = findPaper(rest) === null ? splitLink(text).guardians : null;
    if (onFound !== undefined && (guardians !== null || looksLikeAddress(text))) look(guardians ?? text);
    else join(rest);
    return false;
  };
  const choose = (known: FederationView, owner?: IdentityInput): void => {
    void task.run(async (client, options) => {
      // The federation may have changed or started winding down. Falls back to the stored view if the refresh fails.
      const now = await client.refreshFederation(known.federationId, options).catch(() => known);
      if (needsInvite(now)) await client.checkInvite(now.federationId, options);
      if (options.signal?.aborted !== true) onJoined(now, true, '', owner);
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
  const linked = useLinkedGuardians();
  const isOffered =
    onFound !== undefined && overview.federations.every(({ federationId }) => federationId !== linked?.federationId);
  const what = onFound === undefined ? 'invite' : 'inviteOrUrl';
  // Parts are hidden rather than unmounted, so that the input survives a failure.
  return (
    <>
      {task.isRunning ? <GuardianProgress progress={task.progress} /> : null}
      <Stack gap="lg" display={task.isRunning ? 'none' : undefined}>
        {unanswered === null ? (
          <>
            {UNREACHED.has(errorCode(task.error)) ? <PrivateNetworkNotice /> : null}
            <ErrorNotice error={task.error} />
          </>
        ) : (
          <KeptCode error={task.error} onRetry={(entry) => join(unanswered, entry)} onDrop={dropCode} />
        )}
        {/* Each of these would replace a kept code, and with it the check of the guardians. */}
        <Stack gap="lg" display={unanswered === null ? undefined : 'none'}>
          {linked === null || !isOffered ? null : (
            <Button variant="light" size="lg" leftSection={<Icon name="network" />} onClick={() => look(linked.code)}>
              {t('join.linked')}
            </Button>
          )}
          <KnownGuardians
            federations={overview.federations}
            backups={isForEnrolment ? overview.backups : []}
            onChoose={choose}
          />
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

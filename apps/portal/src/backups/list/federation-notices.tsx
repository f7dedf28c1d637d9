import { Alert, Button, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { haveOtherKeys, type CheckUpResult } from '@wardkeep/client/internal';
import { Icon, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { OtherKeysNotice } from '../../shell/other-keys-notice.js';
import { areAllHeld } from '../all-held.js';
import { useCheckUp } from '../use-check-up.js';
import { UnheardReasonNotice } from './unheard-reason-notice.js';

/** Reports that guardians joined or left. Those who left are only counted: the device no longer has their names. */
export function MovedNotice({ federation }: { readonly federation: FederationView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { checkUp } = useCheckUp(federation.federationId);
  const { moved: move } = federation;
  if (move === undefined) return null;
  const joined = federation.guardians.filter(({ index }) => move.joined.includes(index)).map(({ name }) => name);
  const changes = [
    joined.length === 0 ? '' : t('backups.movedJoined', { names: format.list(joined), count: joined.length }),
    move.left.length === 0 ? '' : t('backups.movedLeft', { count: move.left.length }),
  ].filter((sentence) => sentence !== '');
  return (
    <Alert color="blue" variant="light" icon={<Icon name="info" />} title={t('backups.moved')} role="status">
      <Stack gap="xs">
        {changes.length === 0 ? null : <Text size="sm">{changes.join(' ')}</Text>}
        <Text size="sm">{t(areAllHeld(checkUp.data?.backups) ? 'backups.movedText' : 'backups.movedUnproven')}</Text>
        <div>
          <Button
            size="sm"
            variant="default"
            leftSection={<Icon name="print" />}
            component={Link}
            to={`/kit/${federation.federationId}`}
          >
            {t('backups.movedKit')}
          </Button>
        </div>
      </Stack>
    </Alert>
  );
}

interface AttendedNoticeProps extends Pick<CheckUpResult, 'attended'> {
  readonly federation: FederationView;
}

/** Names the guardians that were restored on their operator's word alone, which may allow extra guesses. */
export function AttendedNotice({ attended, federation }: AttendedNoticeProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (attended === null) return null;
  const { guardians, moreGuesses } = attended;
  const names = federation.guardians.filter(({ index }) => guardians.includes(index)).map(({ name }) => name);
  return (
    <Alert
      color="yellow"
      variant="light"
      icon={<Icon name="warning" />}
      title={t('backups.attended', { names: format.list(names), count: names.length })}
      role="status"
    >
      <Stack gap="xs">
        <Text size="sm">{t('backups.attendedText')}</Text>
        {moreGuesses === 0 ? null : <Text size="sm">{t('backups.attendedGuesses', { count: moreGuesses })}</Text>}
      </Stack>
    </Alert>
  );
}

/** Warns that claims may have gone unnoticed, and says why. */
export function UnheardNotice({
  found: { isHeard, unheardReason, clockAheadMs, outcomes },
}: {
  readonly found: Pick<CheckUpResult, 'isHeard' | 'unheardReason' | 'clockAheadMs' | 'outcomes'>;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  if (isHeard) return null;
  if (haveOtherKeys(outcomes)) return <OtherKeysNotice reader="owner" />;
  if (unheardReason !== undefined) return <UnheardReasonNotice reason={unheardReason} />;
  return (
    <Alert
      color="red"
      variant="light"
      role="alert"
      icon={<Icon name="warning" />}
      title={t(clockAheadMs === null ? 'unheard.title' : 'unheard.clockTitle')}
    >
      {clockAheadMs === null
        ? t('unheard.text')
        : t('unheard.clockText', { here: format.time(now), there: format.time(now - clockAheadMs) })}
    </Alert>
  );
}

/** Detects and inspects Vultisig vault shares when a file is chosen. */
import { Alert, Button, Checkbox, Group, PasswordInput, Stack, Text } from '@mantine/core';
import type { VaultShareConflict, VaultShareInspection } from '@wardkeep/client/internal';
import { consumeBytes, discardBytes, SecretBytes } from '@wardkeep/crypto/internal';
import type { BackupId, FederationId } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useTask } from '../../device/use-task.js';
import { Facts } from '../../shell/facts.js';

export interface SecretPlace {
  readonly federationId: FederationId;
  /** The backup that gets a new version. */
  readonly backupId?: BackupId | undefined;
}

export interface ShareChoice {
  /** Whether enrolment may proceed with this file. */
  readonly isFit: boolean;
  readonly password?: string;
  /** Conflicts that the owner has chosen to accept. */
  readonly despite?: readonly VaultShareConflict[];
}

interface VaultShareNoticeProps {
  readonly file: File;
  readonly place: SecretPlace;
  readonly onChange: (choice: ShareChoice) => void;
}

/** Inspects the file on mount. Shows nothing unless it is a vault share or an archive with some. */
export function VaultShareNotice({ file, place, onChange }: VaultShareNoticeProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { run, isRunning, error } = useTask();
  const [shares, setShares] = useState<readonly VaultShareInspection[]>([]);
  const [typed, setTyped] = useState('');
  const [opened, setOpened] = useState('');
  const [accepted, setAccepted] = useState<readonly VaultShareConflict[]>([]);
  const report = (
    found: readonly VaultShareInspection[],
    password: string,
    despite: readonly VaultShareConflict[],
  ): void => {
    setAccepted(despite);
    const isFit = found.every(({ doubt }) => doubt === null || despite.includes(doubt));
    onChange({ isFit, despite, ...(password === '' ? {} : { password }) });
  };
  const lookWith = (password: string): void => {
    void run(async (client, options) => {
      const bytes = consumeBytes(new Uint8Array(await file.arrayBuffer()), (read) => SecretBytes.from(read));
      const secret = { kind: 'file', label: file.name, bytes, ...(password === '' ? {} : { password }) };
      try {
        const found = await client.inspectVaultShares({ ...place, secrets: [secret] }, options);
        setShares(found);
        setOpened(password);
        report(found, password, []);
      } finally {
        discardBytes(bytes.reveal());
      }
    });
  };
  const conflicts = new Map(shares.flatMap(({ doubt, otherDevice }) => (doubt === null ? [] : [[doubt, otherDevice]])));
  // eslint-disable-next-line react-hooks/exhaustive-deps -- once per file: another file mounts another notice
  useEffect(() => lookWith(''), []);
  return (
    <Stack gap="sm" aria-live="polite">
      {shares.length === 0 ? null : <ShareFacts shares={shares} />}
      {shares.some(({ vault }) => vault === null) ? (
        <Stack gap="xs">
          <PasswordInput
            label={t('vault.password')}
            description={t('vault.passwordHint')}
            autoComplete="off"
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <Group>
            <Button variant="light" loading={isRunning} disabled={typed === ''} onClick={() => lookWith(typed)}>
              {t('vault.look')}
            </Button>
          </Group>
        </Stack>
      ) : null}
      <ErrorNotice error={error} />
      {[...conflicts].map(([doubt, otherDevice]) => (
        <Doubt
          key={doubt}
          doubt={doubt}
          otherDevice={otherDevice}
          isInsisting={accepted.includes(doubt)}
          onChange={(insists) =>
            report(shares, opened, insists ? [...accepted, doubt] : accepted.filter((each) => each !== doubt))
          }
        />
      ))}
    </Stack>
  );
}

function ShareFacts({ shares }: { readonly shares: readonly VaultShareInspection[] }): React.JSX.Element {
  const { t } = useTranslation('later');
  const isArchive = shares.some(({ isArchived }) => isArchived === true);
  const isLocked = shares.some(({ vault }) => vault === null);
  return (
    <>
      <Text fw={600}>{isArchive ? t('vault.archive', { count: shares.length }) : t('vault.title')}</Text>
      {shares.map(({ vault, fileName }, at) =>
        vault !== null ? (
          <Facts
            key={at}
            facts={[
              [t('vault.name'), vault.name],
              [t('vault.device'), vault.device],
              [t('vault.signers'), vault.signers.filter((each) => each !== vault.device).join(', ')],
            ]}
          />
        ) : isArchive ? (
          <Text key={at} size="sm" className="ward-mono">
            {fileName}
          </Text>
        ) : null,
      )}
      {shares.some(({ isEncrypted }) => isEncrypted) ? (
        <Text size="sm">{t(isLocked ? 'vault.locked' : 'vault.opens')}</Text>
      ) : null}
      {shares.some(({ isOtherRound }) => isOtherRound) ? (
        <Alert color="yellow" variant="light" icon={<Icon name="info" />}>
          {t('vault.otherRound')}
        </Alert>
      ) : null}
    </>
  );
}

interface DoubtProps {
  readonly doubt: VaultShareConflict;
  readonly otherDevice: string | null;
  readonly isInsisting: boolean;
  readonly onChange: (isInsisting: boolean) => void;
}

function Doubt({ doubt, otherDevice, isInsisting, onChange }: DoubtProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const kind = doubt === 'VAULT_SHARE_REPLACED' ? 'replaced' : 'together';
  return (
    <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t(`vault.doubts.${kind}.title`)}>
      <Stack gap="sm">
        <Text size="sm">
          {otherDevice === null ? t('vault.hidden') : t('vault.other', { device: otherDevice })}{' '}
          {t(`vault.doubts.${kind}.text`)}
        </Text>
        <Checkbox
          size="md"
          label={t(`vault.doubts.${kind}.despite`)}
          checked={isInsisting}
          onChange={(event) => onChange(event.currentTarget.checked)}
        />
      </Stack>
    </Alert>
  );
}

import { Alert, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { requestPersistence } from '@wardkeep/client/internal';
import { Icon, Boundary } from '@wardkeep/ui';
import { lazy, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../device/use-overview.js';
import { isInstalled } from './installed.js';
import { isIos, isWebKit } from './platform.js';
import { storedKeys, unsavedRole } from './stored-keys.js';
import { useSavedKeys } from './use-saved-keys.js';

const KeyFileForm = lazy(() => import('../transfer/key-file-form.js'));

const isPersisted = async (): Promise<boolean> =>
  (await (navigator as { readonly storage?: StorageManager }).storage?.persisted()) === true;

/** Asks for persistent storage if `isWanted`, and returns whether the browser may still evict the data. */
export function useEvictable(isWanted: boolean): boolean {
  const options = { enabled: isWanted, staleTime: Infinity, gcTime: Infinity };
  // Firefox leaves the request pending until the user answers its prompt, so the present state is read separately.
  const before = useQuery({ queryKey: ['persisted'], queryFn: isPersisted, ...options });
  const granted = useQuery({ queryKey: ['persist'], queryFn: requestPersistence, ...options });
  return !before.isPending && before.data !== true && granted.data !== true;
}

/**
 * Asks the browser to keep this device's keys. If it will not, warns and offers a key file, until one has all the keys.
 * Contains a form, so it must not be placed inside another.
 *
 * @param isStep - shown as the next step of "My backups", and so without a warning's colour
 */
export function StorageWarning({ isStep = false }: { readonly isStep?: boolean }): React.JSX.Element | null {
  const { t } = useTranslation();
  const { data: overview } = useOverview();
  const [saved] = useSavedKeys();
  const [isFormShown, setFormShown] = useState(false);
  const isEvictable = useEvictable(overview !== undefined && storedKeys(overview).length > 0);
  if (overview === undefined || !isEvictable) return null;
  const role = unsavedRole(overview, saved);
  if (role === null) {
    return isFormShown ? (
      <Alert variant="light" role="status" className="ward-no-print" icon={<Icon name="check" />}>
        {t('storage.saved')}
      </Alert>
    ) : null;
  }
  return (
    <Alert
      color={isStep ? 'blue' : 'yellow'}
      variant="light"
      role="status"
      className="ward-no-print"
      icon={<Icon name={isStep ? 'info' : 'warning'} />}
      title={t('storage.title')}
    >
      <Text size="sm">
        {t(`storage.roles.${role}`)} {isWebKit(navigator) && !isInstalled ? t('storage.webKit') : null}
      </Text>
      <details className="ward-details" onToggle={({ currentTarget }) => setFormShown(currentTarget.open)}>
        <summary>{t('storage.save')}</summary>
        {isFormShown ? (
          <Stack gap="sm">
            <Text size="sm">{t('storage.saveText')}</Text>
            {isIos(navigator) && !isInstalled ? <Text size="sm">{t('storage.thenInstall')}</Text> : null}
            <Boundary>
              <KeyFileForm />
            </Boundary>
          </Stack>
        ) : null}
      </details>
    </Alert>
  );
}

import { Alert } from '@mantine/core';
import { Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

/** Maps each part of a form to whether it is complete. The names are keys of `vote.missingParts`. */
export type FormParts = Readonly<Record<string, boolean>>;

export const isComplete = (parts: FormParts): boolean => Object.values(parts).every(Boolean);

/** Explains why a form's button is disabled. */
export function MissingParts({ parts }: { readonly parts: FormParts }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (isComplete(parts)) return null;
  return (
    <Alert color="gray" icon={<Icon name="info" />} role="status">
      {t('vote.missing')}
      <ul>
        {Object.entries(parts).map(([name, isThere]) =>
          isThere ? null : <li key={name}>{t(`vote.missingParts.${name}`)}</li>,
        )}
      </ul>
    </Alert>
  );
}

import { discardBytes } from '@wardkeep/crypto/internal';
import { Alert } from '@mantine/core';
import { checkSecret, loadWordLists, type SecretWarning } from '@wardkeep/client/internal';
import { Icon, loadWithNotice } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';

export function SecretWarnings({
  warnings,
}: {
  readonly warnings: readonly SecretWarning[];
}): React.JSX.Element | null {
  const { t } = useTranslation('later');
  return warnings.length === 0 ? null : (
    <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
      {warnings.map((warning) => t(`seed.warnings.${warning}`)).join(' ')}
    </Alert>
  );
}

/** Needs a new `key` for each file. */
export function FileWarnings({ file }: { readonly file: File }): React.JSX.Element {
  const [warnings, setWarnings] = useState<readonly SecretWarning[]>([]);
  useEffect(() => {
    const check = async (): Promise<SecretWarning[]> => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      return checkSecret({ kind: 'file', bytes, fileName: file.name }).finally(() => discardBytes(bytes));
    };
    const show = (): Promise<void> => check().then(setWarnings);
    const showUnchecked = (): void => setWarnings(['unrecognised']);
    show().catch(() => {
      showUnchecked();
      // A text file may need word lists that could not be fetched.
      loadWithNotice(loadWordLists).then(show).catch(showUnchecked);
    });
  }, [file]);
  return <SecretWarnings warnings={warnings} />;
}

import { Button } from '@mantine/core';
import { ErrorNotice, Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** A full-page error. */
export function Problem({ error, children }: React.PropsWithChildren<{ readonly error: unknown }>): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Page title={t('shell.problem')}>
      <ErrorNotice error={error}>
        <Button variant="default" component={Link} to="/">
          {t('shell.toStart')}
        </Button>
      </ErrorNotice>
      {children}
    </Page>
  );
}

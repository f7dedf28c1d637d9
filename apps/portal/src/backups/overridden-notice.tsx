import { Alert, Button, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { ClaimOpenError } from '@wardkeep/client/internal';
import { errorCode, ErrorNotice, Icon } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { ClaimQuestion } from './claim-question.js';
import { GuardianContacts } from './enrolment/federation-check.js';

function BringKeysButton(): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Button variant="default" component={Link} to="/move">
      {t('alarm.overridden.import')}
    </Button>
  );
}

/** The error of an enrolment. If its key is reported stolen, it offers the ways on; a renewal has no `onNewKey`. */
export function EnrolmentError(props: {
  readonly error: unknown;
  readonly onNewKey?: (() => void) | undefined;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { error, onNewKey } = props;
  if (error instanceof ClaimOpenError) return <ClaimQuestion claims={error.claims} />;
  if (errorCode(error) !== 'OWNER_KEY_OVERRIDDEN') return <ErrorNotice error={error} />;
  return (
    <ErrorNotice error={error}>
      <BringKeysButton />
      {onNewKey === undefined ? null : (
        <>
          <Button variant="default" onClick={onNewKey}>
            {t('alarm.overridden.newKey')}
          </Button>
          <Text size="sm">{t('alarm.overridden.newKeyText')}</Text>
        </>
      )}
    </ErrorNotice>
  );
}

/** Says what an owner can still do once guardians have overridden this device's key. */
export function OverriddenNotice(props: { readonly federation: FederationView }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('alarm.overridden.device')}>
      <Stack gap="sm">
        {t('alarm.overridden.text')}
        <GuardianContacts federation={props.federation} />
        {t('alarm.overridden.ways')}
        <BringKeysButton />
      </Stack>
    </Alert>
  );
}

import { Button, Stack } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

/** Says why these guardians will not take her backup: they are closing down, or her code is no invite. */
export default function NoEnrolment(props: {
  readonly federation: FederationView;
  readonly onOtherInvite: () => void;
}): React.JSX.Element {
  const { t } = useTranslation('later');
  const { name, isWindingDown } = props.federation;
  return (
    <Page
      title={t(isWindingDown ? 'join.windingDownTitle' : 'join.needsInviteTitle')}
      text={t(isWindingDown ? 'join.windingDownText' : 'join.needsInviteText', { federation: name })}
    >
      <Stack gap="sm">
        <Button size="lg" onClick={props.onOtherInvite}>
          {t('join.otherInvite')}
        </Button>
        <Button size="lg" variant="default" component={Link} to="/">
          {t('shell.toStart')}
        </Button>
      </Stack>
    </Page>
  );
}

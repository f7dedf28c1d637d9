/**
 * The first screen of an enrolment. After a link, it shows before the client has loaded, so that a newcomer on a slow line
 * types her name while the invite is checked. It therefore asks for nothing secret, and its fields never remount.
 */
import { Stack, Text } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { Form, Page, useFormat } from '@wardkeep/ui';
import { lazy, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../../device/use-overview.js';
import { openedCode } from '../../links/opened-link.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { GuardiansPicture } from './guardians-picture.js';
import { IdentityFields } from './identity-fields.js';
import { useSessionOwner } from './session-state.js';

const JoinStep = lazy(() => import('./join-step.js'));
const WelcomeChecks = lazy(() => import('./welcome-checks.js'));
const NoEnrolment = lazy(() => import('./no-enrolment.js'));

interface WelcomeProps {
  /** Null until an invite has been checked. */
  readonly federation: FederationView | null;
  /** @param isShown - the welcome is already on screen, so the history gets no new entry */
  readonly onJoined: (federation: FederationView, isShown: boolean) => void;
  readonly onOtherInvite: () => void;
  readonly onDone: (federation: FederationView) => void;
}

/** An owner with a backup has already checked these guardians, and needs no further invite. */
const hasBackupWith = ({ backups }: DeviceOverview, { federationId }: FederationView): boolean =>
  backups.some((backup) => backup.federationId === federationId);

const isClosedTo = (overview: DeviceOverview, federation: FederationView): boolean =>
  federation.isWindingDown ||
  !(federation.canEnrol || federation.policies.openEnrolment || hasBackupWith(overview, federation));

function Guardians({ federation }: Pick<WelcomeProps, 'federation'>): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const names = federation?.guardians.map(({ name }) => name) ?? [];
  return (
    <div className="portal-welcome" role="status">
      <GuardiansPicture names={names} />
      {federation === null ? (
        <Text c="dimmed">{t('welcome.checking')}</Text>
      ) : (
        <>
          <h2>{federation.name}</h2>
          <Text>{t('welcome.idea', { names: format.list(names), approvals: federation.size.approvalThreshold })}</Text>
        </>
      )}
    </div>
  );
}

function NamePage(props: Pick<WelcomeProps, 'federation' | 'onDone'>): React.JSX.Element {
  const { federation, onDone } = props;
  const { t } = useTranslation();
  const [owner, keepOwner] = useSessionOwner();
  const { data: overview } = useOverview();
  const [wasSent, setSent] = useState(false);
  const unready = <BackAndNext disabled />;
  return (
    <Page title={t('welcome.title')}>
      <Guardians federation={federation} />
      <Form noValidate onSubmit={() => setSent(true)}>
        <Stack gap="sm">
          <IdentityFields
            whose="own"
            identity={owner.identity}
            onChange={(identity) => keepOwner({ ...owner, identity })}
          />
          {federation === null || overview === undefined ? (
            unready
          ) : (
            <Suspense fallback={unready}>
              <WelcomeChecks
                {...{ federation, overview, owner, wasSent }}
                onOwner={keepOwner}
                onDone={() => onDone(federation)}
              />
            </Suspense>
          )}
        </Stack>
      </Form>
    </Page>
  );
}

export function Welcome({ federation, onJoined, onOtherInvite, onDone }: WelcomeProps): React.JSX.Element {
  const overview = useOverview();
  // True while the invite of an opened link is being checked.
  const [isOpening, setOpening] = useState(() => openedCode() !== '');
  if (federation !== null && isOpening) setOpening(false);
  if (overview.error !== null) return <Problem error={overview.error} />;
  const { data } = overview;
  if (federation !== null && data !== undefined && isClosedTo(data, federation)) {
    return <NoEnrolment federation={federation} onOtherInvite={onOtherInvite} />;
  }
  const joinStep = (
    <JoinStep
      isHidden={isOpening}
      onFailed={() => setOpening(false)}
      onJoined={(joined, isKnown) => {
        if (isKnown && data !== undefined && hasBackupWith(data, joined) && !joined.isWindingDown) onDone(joined);
        else onJoined(joined, isOpening);
      }}
    />
  );
  return (
    <>
      {federation !== null || isOpening ? <NamePage federation={federation} onDone={onDone} /> : null}
      {federation === null ? <Suspense fallback={isOpening ? null : <Waiting />}>{joinStep}</Suspense> : null}
    </>
  );
}

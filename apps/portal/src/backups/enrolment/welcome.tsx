/**
 * The first screen of an enrolment. After a link, it shows before the client has loaded, so that a newcomer on a slow line
 * types her name while the invite is checked. It therefore asks for nothing secret, and its fields never remount.
 */
import { Stack, Text } from '@mantine/core';
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { Form, Hint, Page, readableIdentity } from '@wardkeep/ui';
import { lazy, Suspense, useEffectEvent, useLayoutEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useOverview } from '../../device/use-overview.js';
import { isFormerHome, ownAddress } from '../../leaving/departures.js';
import { openedCode } from '../../links/opened-link.js';
import { findPaper } from '../../links/scanned-paper.js';
import { BackAndNext } from '../../shell/back-and-next.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { IdentityFields } from './identity-fields.js';
import type { OwnerDraft } from './person.js';
import { NEW_OWNER, useSessionOwner } from './session-state.js';
import { usePreview, WelcomeGuardians } from './welcome-guardians.js';

const JoinStep = lazy(() => import('./join-step.js'));
const WelcomeChecks = lazy(() => import('./welcome-checks.js'));
const HomeHasMoved = lazy(() => import('../../leaving/home-has-moved.js'));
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

interface NamePageProps extends Pick<WelcomeProps, 'federation' | 'onDone'> {
  /** Of the link that is being checked. */
  readonly code: string;
  readonly owner: OwnerDraft;
  readonly keepOwner: (owner: OwnerDraft) => void;
}

/** A slip brings its owner. Any other code keeps what she has typed, but nothing from someone else's slip. */
function ownerAfter(code: string, before: OwnerDraft): OwnerDraft {
  const { flow, owner = null, phone = null } = findPaper(code) ?? {};
  if (flow === 'protect' && owner !== null) return { identity: owner, slip: { phone: phone ?? '' } };
  return before.slip ? NEW_OWNER : before;
}

function NamePage({ federation, code, owner, keepOwner, onDone }: NamePageProps): React.JSX.Element {
  const { t } = useTranslation();
  const { data: overview } = useOverview();
  const [wasSent, setSent] = useState(false);
  const preview = usePreview(code);
  const unready = (
    <>
      <BackAndNext disabled />
      <Hint>{t('start.opening.text')}</Hint>
    </>
  );
  return (
    <Page title={t('welcome.title')}>
      <WelcomeGuardians federation={federation ?? preview} />
      <Form noValidate onSubmit={() => setSent(true)}>
        <Stack gap="sm">
          {owner.slip ? (
            <section className="ward-card">
              <Text fw={650} translate="no">
                {readableIdentity(owner)}
              </Text>
              <Hint>{t('welcome.slip')}</Hint>
            </section>
          ) : (
            <IdentityFields
              whose="own"
              identity={owner.identity}
              onChange={(identity) => keepOwner({ ...owner, identity })}
            />
          )}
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
  const [code] = useState(openedCode);
  // True while the invite of an opened link is being checked.
  const [isOpening, setOpening] = useState(code !== '');
  const [owner, keepOwner] = useSessionOwner();
  const takeOpened = useEffectEvent(() => code === '' || keepOwner(ownerAfter(code, owner)));
  useLayoutEffect(() => void takeOpened(), []);
  if (federation !== null && isOpening) setOpening(false);
  if (overview.error !== null) return <Problem error={overview.error} />;
  const { data } = overview;
  if (federation !== null && data !== undefined && isClosedTo(data, federation)) {
    return <NoEnrolment federation={federation} onOtherInvite={onOtherInvite} />;
  }
  // An owner who already has keys here is asked to move them, with whatever she adds.
  if (
    federation !== null &&
    data !== undefined &&
    !hasBackupWith(data, federation) &&
    isFormerHome(federation, ownAddress())
  )
    return <HomeHasMoved federation={federation} code={code} />;
  const joinStep = (
    <JoinStep
      isHidden={isOpening}
      onFailed={() => setOpening(false)}
      onJoined={(joined, isKnown, entered, identity) => {
        if (identity !== undefined) keepOwner({ identity });
        else if (!isOpening) keepOwner(ownerAfter(entered, owner));
        if (isKnown && data !== undefined && hasBackupWith(data, joined) && !joined.isWindingDown) onDone(joined);
        else onJoined(joined, isOpening);
      }}
    />
  );
  return (
    <>
      {federation !== null || isOpening ? <NamePage {...{ federation, code, owner, keepOwner, onDone }} /> : null}
      {federation === null ? <Suspense fallback={isOpening ? null : <Waiting />}>{joinStep}</Suspense> : null}
    </>
  );
}

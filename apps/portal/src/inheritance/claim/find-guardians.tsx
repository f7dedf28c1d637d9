import type { FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Page } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { FederationCheck } from '../../backups/enrolment/federation-check.js';
import { InviteStep } from '../../backups/enrolment/invite-step.js';
import { findPaper } from '../../links/scanned-paper.js';
import { Problem } from '../../shell/problem.js';
import { usePlace } from '../../shell/use-place.js';
import { Waiting } from '../../shell/waiting.js';

type Found =
  | { readonly found: null }
  /** `invite` is set if only one node vouches for the federation. It is joined after the fingerprint check. */
  | { readonly found: FederationView; readonly invite: string | null; readonly isLetter?: boolean };

/** A beneficiary's first two steps: find the federation and compare its fingerprint. */
export function FindGuardians(props: {
  readonly title: string;
  readonly text: string;
  readonly checkText: string;
  /** Called with the code that led to the federation; empty if there was none. */
  readonly onCode?: (code: string) => void;
  readonly onFound: (federation: FederationView) => void;
  /** Shown at the top of both steps. */
  readonly notice?: ReactNode;
  readonly children?: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { title, text, checkText, onCode, onFound, notice, children } = props;
  const navigate = useNavigate();
  const overview = useOverview();
  const task = useTask();
  const [place, setPlace] = usePlace<Found>('step', { found: null });
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  if (place.found === null) {
    return (
      <Page key="find" title={title} text={text}>
        {notice}
        <InviteStep
          overview={overview.data}
          onJoined={(federation, isKnown, code) => {
            onCode?.(code);
            if (isKnown) onFound(federation);
            else setPlace({ found: federation, invite: null, isLetter: findPaper(code)?.flow === 'inherit' });
          }}
          onFound={(federation, invite) => {
            onCode?.('');
            setPlace({ found: federation, invite });
          }}
        />
        {children}
      </Page>
    );
  }
  const { found, invite, isLetter = false } = place;
  const hasEarlier = (found.earlierFingerprints ?? []).length > 0;
  const forLetter = { text: t('heirs.compare'), label: t(hasEarlier ? 'heirs.comparedEarlier' : 'heirs.compared') };
  const go = (): void => {
    if (invite === null) onFound(found);
    else void task.run(async (client, options) => onFound(await client.join(invite, options)));
  };
  return (
    <Page key="check" title={t('heirs.checkTitle')} text={checkText}>
      {notice}
      <ErrorNotice error={task.error} />
      <FederationCheck
        federation={found}
        mustCompare={invite !== null}
        wording={isLetter ? forLetter : undefined}
        loading={task.isRunning}
        onBack={() => void navigate(-1)}
        onDone={go}
      />
    </Page>
  );
}

import type { FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Page } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { FederationCheck } from '../../backups/enrolment/federation-check.js';
import { InviteStep } from '../../backups/enrolment/invite-step.js';
import { findPaperWords, type PaperWords } from '../../links/paper-words.js';
import { Problem } from '../../shell/problem.js';
import { usePlace } from '../../shell/use-place.js';
import { Waiting } from '../../shell/waiting.js';

type Found =
  | { readonly found: null }
  /** `invite` is set if only one node vouches for the federation. It is joined after the fingerprint check. */
  | { readonly found: FederationView; readonly invite: string | null; readonly paper?: PaperWords | undefined };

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
    // Scanning a forged letter also makes its federation known, so only one that this device has used skips the check.
    const used = [...overview.data.backups, ...overview.data.claims, ...overview.data.joins];
    return (
      <Page key="find" title={title} text={text}>
        {notice}
        <InviteStep
          overview={overview.data}
          onJoined={(federation, isKnown, code) => {
            onCode?.(code);
            if (isKnown && used.some(({ federationId }) => federationId === federation.federationId))
              onFound(federation);
            else setPlace({ found: federation, invite: null, paper: findPaperWords(code, federation) });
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
  const { found, invite, paper } = place;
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
        paper={paper}
        loading={task.isRunning}
        onBack={() => void navigate(-1)}
        onDone={go}
      />
    </Page>
  );
}

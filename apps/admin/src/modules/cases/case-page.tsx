import { type CaseView, findRevocable } from '@wardkeep/operator';
import { ErrorNotice, Page, UnsavedInputGuard } from '@wardkeep/ui';
import { startTransition, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams, useSearchParams } from 'react-router';
import { useCase, useFederation, useMe } from '../../api/queries.js';
import { Loading } from '../../shell/loading.js';
import { hasLeft } from '../federation/find-self.js';
import { ShownBackups } from './by-name/short-ids.js';
import { type CaseScreen, isQuestion, keyScreen, keysOf, openFlows, taskFlows } from './case-screens.js';
import { isUnderWay } from './case-state.js';
import { CaseDetails, CaseOverview, InboxLink } from './case-views.js';
import { AdmitFlow } from './flows/admit-flow.js';
import { BackupMatchFlow } from './flows/backup-match-flow.js';
import { ConfirmDeathFlow, ConfirmNameFlow, CorrectDateFlow } from './flows/confirm-flows.js';
import { MatchFlow } from './flows/match-flow.js';
import { ObjectionFlow, PauseFlow } from './flows/objection-flows.js';
import { OverrideFlow } from './flows/override-flow.js';
import { QuestionFlow } from './flows/question-flow.js';
import { RejectFlow } from './flows/reject-flow.js';
import { RevokeFlow } from './flows/revoke-flow.js';
import { FlowContext } from './flows/steps.js';
import { UnlockFlow } from './flows/unlock-flow.js';
import { VoteFlow } from './flows/vote-flow.js';
import { WillMatchFlow } from './flows/will-match-flow.js';
import { ItemPages } from './item-pages.js';
import { OpenScreens } from './screen-link.js';
import { useFreshAt } from './use-fresh-at.js';

const FLOWS: Readonly<Partial<Record<CaseScreen, typeof BackupMatchFlow>>> = {
  admit: AdmitFlow,
  vote: VoteFlow,
  reject: RejectFlow,
  pause: PauseFlow,
  objection: ObjectionFlow,
  match: MatchFlow,
  'match-backup': BackupMatchFlow,
  'confirm-name': ConfirmNameFlow,
  'confirm-death': ConfirmDeathFlow,
  'correct-date': CorrectDateFlow,
};

function Flow({
  caseView,
  screen,
}: {
  readonly caseView: CaseView;
  readonly screen: CaseScreen;
}): React.JSX.Element | null {
  const OfClaim = FLOWS[screen];
  if (OfClaim !== undefined) return <OfClaim caseView={caseView} />;
  const [name, id = ''] = screen.split('.');
  const backup = caseView.backups.find(({ manifestId }) => manifestId === id);
  if (name === 'unlock' && backup !== undefined) return <UnlockFlow caseView={caseView} backup={backup} />;
  if (name === 'will-match') return <WillMatchFlow caseView={caseView} backupId={id} />;
  if (name === 'question') return <QuestionFlow caseView={caseView} id={id} />;
  const { wills = [], overriddenKeys = [] } = caseView;
  // The flow must outlast the signature that ends its override.
  const revocable = findRevocable(overriddenKeys, id) ?? overriddenKeys.find(({ ownerKey }) => ownerKey === id) ?? null;
  if (name === 'revoke') return revocable && <RevokeFlow caseView={caseView} overridden={revocable} />;
  const key = keysOf(caseView).find((each) => keyScreen(each) === screen && each.toOverride !== null);
  const scope = (key ?? backup ?? wills.find(({ backupId }) => backupId === id))?.toOverride ?? null;
  return <OverrideFlow caseView={caseView} scope={scope} />;
}

/** Shows the screen that the address names, or else the first task, or else the overview. */
function CaseScreens(props: {
  readonly caseView: CaseView;
  readonly self: number | null;
  readonly mayAct: boolean;
  readonly onSigned: () => void;
}): React.JSX.Element {
  const { caseView, mayAct, onSigned } = props;
  const [query] = useSearchParams();
  const flows = mayAct ? openFlows(caseView, props.self) : [];
  const mayHold = mayAct && caseView.heirs?.mayMatch === true && isUnderWay(caseView);
  const open: CaseScreen[] = ['overview', 'all', 'backups', ...(mayHold ? (['hold'] as const) : []), ...flows];
  const asked = open.find((screen) => screen === query.get('show'));
  const shown = asked ?? taskFlows(caseView, flows)[0]?.screen ?? 'overview';
  const step = asked === undefined ? 1 : Number(query.get('step') ?? 1);
  // A flow stays mounted, so that a look at another screen loses no input.
  const [begun, setBegun] = useState<readonly CaseScreen[]>([]);
  if (flows.includes(shown) && !begun.includes(shown)) setBegun([...begun, shown]);
  useEffect(() => {
    window.scrollTo(0, 0);
  }, [shown]);
  return (
    <OpenScreens value={open}>
      <UnsavedInputGuard isStored={!begun.some((screen) => flows.includes(screen) && !isQuestion(screen))}>
        {begun.map((screen) => (
          <FlowContext key={screen} value={{ screen, step: screen === shown ? step : null, onSigned }}>
            <Flow caseView={caseView} screen={screen} />
          </FlowContext>
        ))}
      </UnsavedInputGuard>
      {shown === 'overview' ? <CaseOverview caseView={caseView} mayAct={mayAct} /> : null}
      {shown === 'all' || shown === 'backups' || shown === 'hold' ? (
        <CaseDetails key={shown} caseView={caseView} mayAct={mayAct} part={shown} />
      ) : null}
    </OpenScreens>
  );
}

export default function CasePage(): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const claimId = useParams().claimId ?? '';
  // Not in the address, which every screen of the case rewrites.
  const [turned, setTurned] = useState({ claimId, page: 1 });
  const page = turned.claimId === claimId ? turned.page : 1;
  const found = useCase(claimId, page);
  const federation = useFederation();
  const me = useMe();
  const [signatures, setSignatures] = useState(0);
  useFreshAt(found.data);
  const caseView = found.data;
  if (caseView === undefined || !federation.isFetched) {
    return (
      <Page title={t('case.title')} aside={<InboxLink />}>
        {found.isError ? <ErrorNotice error={found.error} /> : <Loading />}
      </Page>
    );
  }
  // The router navigates in a transition. Outside it, the emptied flow would show once more.
  const onSigned = (): void =>
    startTransition(() => {
      setSignatures((count) => count + 1);
      void navigate({ search: '' }, { replace: true });
    });
  return (
    <div>
      <ErrorNotice error={found.error ?? federation.error} />
      {caseView.pages === undefined ? null : (
        <ItemPages page={page} pages={caseView.pages} onTurn={(to) => setTurned({ claimId, page: to })} />
      )}
      <ShownBackups value={caseView.backups}>
        <CaseScreens
          key={[caseView.claimId, page, signatures].join()}
          caseView={caseView}
          self={federation.data?.self ?? null}
          mayAct={me.data?.role !== 'viewer' && !hasLeft(federation.data?.config)}
          onSigned={onSigned}
        />
      </ShownBackups>
    </div>
  );
}

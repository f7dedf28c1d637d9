import { Badge } from '@mantine/core';
import type { OperatorRole } from '@wardkeep/protocol/internal';
import { Icon, type IconName, LanguageSwitch, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, NavLink } from 'react-router';
import { useAdminQuery, useConditions, useFederation } from '../api/queries.js';
import { useCaseNotices } from '../modules/cases/case-notices.js';
import { useTodoCases } from '../modules/cases/use-cases.js';
import { useOwnerCalls } from '../modules/cases/use-owner-calls.js';
import { hasLeft, isOutOfService } from '../modules/federation/find-self.js';
import { listProblems } from '../modules/monitoring/problems.js';
import { copyStateOf } from '../modules/share-files/copies/copy-state.js';
import { useCopies } from '../modules/share-files/copies/use-copies.js';
import { isCopyOutdated } from '../modules/share-files/kept-copy.js';
import { useAttention, useErasureCounts } from './use-attention.js';

interface Place {
  readonly to: string;
  readonly label: string;
  readonly icon: IconName;
  readonly isWanted: boolean;
}

const COUNT_MESSAGES: Readonly<Record<string, string>> = {
  '/cases': 'inbox.taskCount',
  '/conditions': 'conditions.raisedCount',
};

/** Shown on every page, since a guardian without a share file can be lost for good. A departed one needs none. */
function ShareFileAge(): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const { raised = [], pending = [] } = useConditions().data ?? {};
  const files = useAdminQuery('shareFiles', { everyMs: 10 * 60_000 }).data;
  const config = useFederation().data?.config;
  const copies = useCopies().data;
  if (files === undefined || hasLeft(config)) return null;
  if (copies !== undefined && copies.sheet !== null && copies.building !== 'same') {
    const [newest] = copies.copies;
    const isGood = newest !== undefined && ['working', 'sending'].includes(copyStateOf(copies));
    return (
      <Link to="/share-files" className="admin-share-age" data-old={!isGood}>
        {isGood ? t('copies.age', { date: format.date(newest.at) }) : t('copies.attention')}
      </Link>
    );
  }
  const { last, kept } = files;
  const missing = last === null ? t('shareFiles.ageNone') : t('shareFiles.ageNotKept');
  const age = kept === null ? missing : t('shareFiles.age', { date: format.date(kept.at) });
  const isStale = [...raised, ...pending].some(({ id }) => id === 'stale-share-file');
  return (
    <Link to="/share-files" className="admin-share-age" data-old={kept === null || isStale}>
      {isCopyOutdated(files) ? t('shareFiles.ageOutdated') : age}
    </Link>
  );
}

function useProblemCount(): number {
  const { raised = [] } = useConditions().data ?? {};
  const repair = useAdminQuery('backupHealth').data?.repair;
  return listProblems({ raised, pending: [] }, repair).filter(({ state }) => state !== 'clearing').length;
}

function Count({ count, message }: { readonly count: number; readonly message: string }): React.JSX.Element | null {
  const { t } = useTranslation();
  return count === 0 ? null : (
    <Badge color="orange" aria-label={t(message, { count })}>
      {count}
    </Badge>
  );
}

export function Navigation(props: { readonly isOpen: boolean; readonly role: OperatorRole }): React.JSX.Element {
  const { t } = useTranslation();
  const status = useFederation().data;
  const isSealed = status?.sealed === true;
  const todo = useTodoCases().data;
  useCaseNotices(todo);
  const calls = useOwnerCalls().data?.calls;
  const { federation, founding } = useAttention(props.role);
  const erasures = useErasureCounts(props.role);
  const waiting: Readonly<Record<string, number>> = {
    '/cases': (todo?.groups.todo ?? 0) + (calls?.length ?? 0),
    '/conditions': useProblemCount(),
    '/erasures': erasures.waiting,
    '/federation': federation,
    '/founding': founding,
  };
  const isAdmin = props.role === 'admin';
  const places: readonly Place[] = [
    { to: '/founding', label: t('founding.title'), icon: 'flag', isWanted: !isSealed },
    { to: '/cases', label: t('inbox.title'), icon: 'inbox', isWanted: isSealed },
    { to: '/erasures', label: t('erasures.title'), icon: 'trash', isWanted: erasures.all > 0 },
    { to: '/conditions', label: t('conditions.title'), icon: 'shield', isWanted: true },
    { to: '/members', label: t('memberList.title'), icon: 'people', isWanted: isSealed && !isOutOfService(status) },
    { to: '/federation', label: t('federation.title'), icon: 'network', isWanted: isSealed },
    { to: '/log', label: t('log.title'), icon: 'book', isWanted: true },
    { to: '/operators', label: t('operators.title'), icon: 'key', isWanted: isAdmin },
    { to: '/node-key', label: t('nodeKey.title'), icon: 'lock', isWanted: isAdmin },
    { to: '/mail', label: t('mail.title'), icon: 'mail', isWanted: isAdmin },
  ];
  return (
    <nav className="admin-nav" id="navigation" data-open={props.isOpen} aria-label={t('shell.navigation')}>
      <ul>
        {places
          .filter((place) => place.isWanted)
          .map((place) => (
            <li key={place.to}>
              <NavLink to={place.to}>
                <Icon name={place.icon} />
                {place.label}
                <Count count={waiting[place.to] ?? 0} message={COUNT_MESSAGES[place.to] ?? 'task.decisions'} />
              </NavLink>
            </li>
          ))}
      </ul>
      <ShareFileAge />
      <div className="admin-language">
        <LanguageSwitch />
      </div>
    </nav>
  );
}

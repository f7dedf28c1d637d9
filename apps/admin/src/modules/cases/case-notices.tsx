import { Button, Text } from '@mantine/core';
import { type CasesResponse, topicNameOf } from '@wardkeep/operator';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

/**
 * Shows a browser notification. It contains no name, because it may appear on a lock screen. Each one silently replaces
 * the last, so that a flood of claims does not keep the operator awake.
 *
 * @returns false if the browser allows notifications only from a service worker, as on Android
 */
function notify(title: string, body: string): boolean {
  try {
    const notice = new Notification(title, { body, tag: 'wardkeep-cases' });
    notice.onclick = () => {
      window.focus();
      window.location.hash = '#/cases?show=vote';
    };
    return true;
  } catch (error) {
    if (error instanceof TypeError) return false;
    throw error;
  }
}

const permission = (): NotificationPermission => ('Notification' in window ? Notification.permission : 'denied');

/**
 * Notifies the operator, if permitted, of tasks that have arisen since the app was opened.
 *
 * @param todo - The newest cases with a task. An older one shows in the total.
 */
export function useCaseNotices(todo: CasesResponse | undefined): void {
  const { t } = useTranslation();
  const known = useRef<{ readonly tasks: readonly string[]; readonly count: number } | null>(null);
  useEffect(() => {
    if (todo === undefined) return;
    const tasks = todo.cases.flatMap((summary) =>
      summary.progress.tasks.map((task) => `${summary.claimId}/${topicNameOf(task)}`),
    );
    const count = todo.groups.todo;
    const before = known.current;
    known.current = { tasks, count };
    if (before === null || count < before.count) return;
    const isNew = count > before.count || tasks.some((task) => !before.tasks.includes(task));
    if (isNew && permission() === 'granted') notify(t('common.product'), t('inbox.waitingCount', { count }));
  }, [todo, t]);
}

/** Requests permission for notifications and shows a test one. */
export function NoticesButton(): React.JSX.Element | null {
  const { t } = useTranslation();
  const [state, setState] = useState<NotificationPermission>(permission);
  const [isAsked, setAsked] = useState(false);
  const ask = async (): Promise<void> => {
    const answer = await Notification.requestPermission();
    setAsked(true);
    setState(answer === 'granted' && !notify(t('common.product'), t('inbox.notices.on')) ? 'denied' : answer);
  };
  if (state === 'default') {
    return (
      <Button variant="default" size="sm" onClick={() => void ask()}>
        {t('inbox.notices.ask')}
      </Button>
    );
  }
  return isAsked ? (
    <Text size="sm" c="dimmed" role="status">
      {t(state === 'granted' ? 'inbox.notices.on' : 'inbox.notices.refused')}
    </Text>
  ) : null;
}

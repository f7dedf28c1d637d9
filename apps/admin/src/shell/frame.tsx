import { ActionIcon, Alert, Menu, Text } from '@mantine/core';
import { notifications } from '@mantine/notifications';
import { useQueryClient } from '@tanstack/react-query';
import type { MeResponse } from '@wardkeep/operator';
import { ColorSchemeSwitch, Icon, LanguageSwitch } from '@wardkeep/ui';
import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import { useLiveUpdates } from '../api/events.js';
import { useAdminQuery, useCard, useMe } from '../api/queries.js';
import { isUnreachable, send } from '../api/request.js';
import { RestoreBanner } from '../modules/after-restore/restore-banner.js';
import { ReshareBanner } from '../modules/reshare/reshare-notices.js';
import { isSetUp } from '../modules/share-files/copies/copy-state.js';
import { useCopies } from '../modules/share-files/copies/use-copies.js';
import { isCopyOutdated } from '../modules/share-files/kept-copy.js';
import { Navigation } from './navigation.js';

/** Shown on every page after a reshare, until the operator has a share file with the new keys. */
function OutdatedShareFile(): React.JSX.Element | null {
  const { t } = useTranslation();
  const isAdmin = useMe().data?.role === 'admin';
  const isHere = useLocation().pathname === '/share-files';
  const files = useAdminQuery('shareFiles').data;
  const copies = useCopies();
  // A node with copies sends the new file itself, and raises a condition if it cannot.
  const reliesOnCopies = copies.data !== undefined && isSetUp(copies.data) && copies.data.building !== 'same';
  if (copies.isPending || reliesOnCopies) return null;
  if (!isAdmin || files === undefined || !isCopyOutdated(files)) return null;
  return (
    <Alert color="red" mb="md" icon={<Icon name="shield" />} title={t('shareFiles.outdatedTitle')} role="alert">
      <Text size="sm">{t('shareFiles.outdated')}</Text>
      {isHere ? null : <Link to="/share-files">{t('shareFiles.make')}</Link>}
    </Alert>
  );
}

function AccountMenu({ me }: { readonly me: MeResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const leave = async (): Promise<void> => {
    // After any other error, the reloaded page shows whether the session has ended.
    if (await send('logOut').then(() => false, isUnreachable)) {
      const closeButtonProps = { 'aria-label': t('common.close') };
      notifications.show({ message: t('shell.notLoggedOut'), color: 'red', autoClose: false, closeButtonProps });
      return;
    }
    queries.clear();
    // It may hold a pasted list of members.
    window.sessionStorage.clear();
    window.location.reload();
  };
  return (
    // Rendered inside the header, because screen readers skip content outside landmarks.
    <Menu position="bottom-end" width={220} withInitialFocusPlaceholder={false} withinPortal={false}>
      <Menu.Target>
        <ActionIcon variant="default" size={36} aria-label={t('shell.account', { name: me.name })}>
          <Icon name="people" />
        </ActionIcon>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Label>{t('shell.loggedInAs', { name: me.name, role: t(`roles.${me.role}`) })}</Menu.Label>
        <Menu.Item component={Link} to="/account" leftSection={<Icon name="key" size={16} />}>
          {t('account.title')}
        </Menu.Item>
        <Menu.Item leftSection={<Icon name="exit" size={16} />} onClick={() => void leave()}>
          {t('shell.logOut')}
        </Menu.Item>
      </Menu.Dropdown>
    </Menu>
  );
}

export function Frame({ me, children }: { readonly me: MeResponse; readonly children: ReactNode }): React.JSX.Element {
  const { t } = useTranslation();
  const isLive = useLiveUpdates(me.loginId ?? '');
  const card = useCard();
  const place = useLocation().pathname;
  const [openAt, setOpenAt] = useState<string | null>(null);
  const isOpen = openAt === place;
  useEffect(() => {
    // Needs braces: newer browsers return a promise, which React would take for a cleanup function.
    window.scrollTo(0, 0);
  }, [place]);
  return (
    <div className="admin-frame">
      <button
        type="button"
        className="ward-skip"
        onClick={() => document.querySelector<HTMLElement>('#content h1')?.focus()}
      >
        {t('shell.skip')}
      </button>
      <header className="admin-header">
        <ActionIcon
          className="admin-burger"
          variant="default"
          size={40}
          aria-expanded={isOpen}
          aria-controls="navigation"
          aria-label={t('shell.menu')}
          onClick={() => setOpenAt(isOpen ? null : place)}
        >
          <Icon name={isOpen ? 'cross' : 'menu'} />
        </ActionIcon>
        <Link to="/" className="admin-brand">
          <Icon name="shield" size={26} />
          <span>{t('common.product')}</span>
          <small>{card.data?.name}</small>
        </Link>
        <div style={{ display: 'flex', gap: 8, marginLeft: 'auto' }}>
          <span className="admin-wide">
            <LanguageSwitch />
          </span>
          <ColorSchemeSwitch />
          <AccountMenu me={me} />
        </div>
      </header>
      <Navigation isOpen={isOpen} role={me.role} />
      <main className="admin-main" id="content">
        {isLive ? null : (
          <Alert color="yellow" role="status" mb="md" icon={<Icon name="clock" />}>
            {t('shell.notLive')}
          </Alert>
        )}
        <RestoreBanner />
        <ReshareBanner />
        <OutdatedShareFile />
        {children}
      </main>
    </div>
  );
}

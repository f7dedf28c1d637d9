/** Toggles light and dark mode. The default follows the device. */
import { ActionIcon, useComputedColorScheme, useMantineColorScheme } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Icon } from '../components/icon.js';

export function ColorSchemeSwitch(): React.JSX.Element {
  const { t } = useTranslation('ui');
  // Mantine would stop transitions with a style element, which the app's policy forbids.
  const { setColorScheme } = useMantineColorScheme({ keepTransitions: true });
  const isDark = useComputedColorScheme('light', { getInitialValueInEffect: false }) === 'dark';
  return (
    <ActionIcon
      variant="default"
      size={36}
      aria-label={t(isDark ? 'lightScheme' : 'darkScheme')}
      onClick={() => setColorScheme(isDark ? 'light' : 'dark')}
    >
      <Icon name={isDark ? 'sun' : 'moon'} />
    </ActionIcon>
  );
}

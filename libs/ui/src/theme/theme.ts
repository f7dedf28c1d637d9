/** The Mantine theme of both apps. `theme.css` holds the styles that follow from it. */
import { type CSSVariablesResolver, createTheme, type MantineColorsTuple } from '@mantine/core';
import { AS_TYPED } from '../text/as-typed.js';
import { pasteOneLine } from '../text/paste-one-line.js';

/** The brand's teal. Shade 7 is a background for white text, and shade 3 is for dark backgrounds. */
const ward: MantineColorsTuple = [
  '#e8f6f4',
  '#d3ebe8',
  '#a6d7d1',
  '#76c2ba',
  '#4eb0a6',
  '#2f9c92',
  '#1c857c',
  '#156a63',
  '#0f544f',
  '#093f3b',
];

/** Dark-mode greys in the background's hue, beside which Mantine's look brown. Fields and buttons use shade 6. */
const dark: MantineColorsTuple = [
  '#d3dbdd',
  '#b4bdc2',
  '#8f999e',
  '#717c83',
  '#46545a',
  '#364145',
  '#253035',
  '#1c2326',
  '#181e21',
  '#14191b',
];

const sans = 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", Arial, sans-serif';

/** System fonts, large touch targets, and a contrast of at least 4.5:1 in both schemes. */
export const theme = createTheme({
  primaryColor: 'ward',
  primaryShade: { light: 7, dark: 7 },
  colors: { ward, dark },
  fontFamily: sans,
  fontFamilyMonospace: 'ui-monospace, SFMono-Regular, Menlo, Consolas, "Liberation Mono", monospace',
  headings: {
    fontFamily: sans,
    fontWeight: '650',
    sizes: {
      h1: { fontSize: '1.75rem', lineHeight: '1.25' },
      h2: { fontSize: '1.25rem', lineHeight: '1.35' },
      h3: { fontSize: '1.0625rem', lineHeight: '1.4' },
    },
  },
  defaultRadius: 'md',
  cursorType: 'pointer',
  respectReducedMotion: true,
  components: {
    Button: { defaultProps: { size: 'md' } },
    TextInput: { defaultProps: { size: 'md' } },
    PasswordInput: { defaultProps: { size: 'md', ...AS_TYPED, onPaste: pasteOneLine } },
    NumberInput: { defaultProps: { size: 'md' } },
    Textarea: { defaultProps: { size: 'md' } },
    Select: { defaultProps: { size: 'md' } },
    Badge: { defaultProps: { variant: 'light', size: 'lg', radius: 'sm', tt: 'none', fw: 600 } },
    Modal: { styles: { title: { fontSize: '1.25rem', fontWeight: 650 } } },
    Anchor: { defaultProps: { underline: 'always' } },
  },
});

/** Text colours on tinted backgrounds. */
const ON_TINT: Readonly<Record<string, readonly [light: string, dark: string]>> = {
  ward: ['#093f3b', '#a6d7d1'],
  red: ['#8f1a14', '#ffc9c5'],
  orange: ['#7a2c00', '#ffd8a8'],
  yellow: ['#5f4000', '#ffe8a3'],
  green: ['#15531f', '#b2f2bb'],
  blue: ['#0f447a', '#bfdcff'],
  gray: ['#343a40', '#dee2e6'],
  grape: ['#5d1a70', '#eebefa'],
};

/** Muted tints for dark mode. */
const DARK_TINT: Readonly<Record<string, string>> = {
  ward: '#16312f',
  red: '#4a1b18',
  orange: '#47250f',
  yellow: '#3d300d',
  green: '#153a1d',
  blue: '#14304c',
  gray: '#2b3438',
  grape: '#3b1a46',
};

/** Overrides Mantine's tints and filled colours, which fall short of 4.5:1 contrast. */
export const cssVariables: CSSVariablesResolver = () => {
  const tints = Object.entries(ON_TINT);
  const light = Object.fromEntries(tints.map(([name, on]) => [`--mantine-color-${name}-light-color`, on[0]]));
  const dark = Object.fromEntries(tints.map(([name, on]) => [`--mantine-color-${name}-light-color`, on[1]]));
  for (const [name, tint] of Object.entries(DARK_TINT)) dark[`--mantine-color-${name}-light`] = tint;
  const filled = { '--mantine-color-red-filled': '#b3261e', '--mantine-color-grape-filled': '#862e9c' };
  return {
    variables: {},
    light: {
      ...light,
      ...filled,
      '--mantine-color-placeholder': '#6b757c',
      '--mantine-color-error': '#b3261e',
    },
    dark: {
      ...dark,
      ...filled,
      '--mantine-color-placeholder': '#8f999e',
      '--mantine-color-error': '#ff9b94',
    },
  };
};

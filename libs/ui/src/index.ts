/** Components, theme and translations shared by the web apps. */
export { AppProviders } from './app-providers.js';
export { EstateSheet } from './estate/estate-sheet.js';
export { Boundary } from './feedback/boundary.js';
export { EmptyState } from './feedback/empty-state.js';
export { errorCode, errorDetail, isPendingError } from './feedback/error-code.js';
export { ErrorNotice } from './feedback/error-notice.js';
export { RetryWait } from './feedback/retry-wait.js';
export { LeaveQuestion } from './leave/leave-question.js';
export { UnsavedInputGuard } from './leave/unsaved-input-guard.js';
export { canRunApps } from './loading/can-run.js';
export { cancelOptionalLoads } from './loading/cancellable-fetch.js';
export { loadWithNotice } from './loading/with-notice.js';
export { QrCode } from './qr/qr-code.js';
export { QrReader } from './qr/qr-reader.js';
export { QrScanner } from './qr/qr-scanner.js';
export { RescueSheetInput } from './qr/rescue-sheet-input.js';
export { createQueries } from './queries/create-queries.js';
export { ConfirmByHold } from './components/confirm-by-hold.js';
export { CopyText } from './components/copy-text.js';
export { Countdown } from './components/countdown.js';
export { Form } from './components/form.js';
export { Icon, type IconName } from './components/icon.js';
export { ICON_PATHS } from './components/icon-paths.js';
export { markPaper } from './components/mark-paper.js';
export { Page } from './components/page.js';
export { useSaving } from './saving/use-saving.js';
export { SectionCard } from './components/section-card.js';
export { ErrorText, Hint } from './components/text.js';
export { useNow } from './components/use-now.js';
export { PublicWords, SecretWords } from './components/words.js';
export { AS_TYPED } from './text/as-typed.js';
export { BirthDateInput } from './text/birth-date-input.js';
export { DateInput } from './text/date-input.js';
export { useFormat } from './text/format.js';
export {
  type Language,
  LANGUAGES,
  mergeMessages,
  mergeTexts,
  type MessageFile,
  startMessages,
} from './text/language.js';
export { LanguageSwitch } from './text/language-switch.js';
export { Verbatim } from './text/verbatim.js';
export { ColorSchemeSwitch } from './theme/color-scheme-switch.js';
export { readableBirthDate, readableDisplay, readableIdentity } from './text/readable-identity.js';

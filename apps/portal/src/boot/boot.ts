/** The built page's only script, which loads the rest. */
import { bootPage } from '@wardkeep/ui/boot';
import { showFirstScreen } from './first-screen.js';

void bootPage(showFirstScreen);

/** The built page's only script, which loads the rest. */
import './refuse-frames.js';
import { bootPage } from '@wardkeep/ui/boot';
import { showFirstScreen } from './first-screen.js';

void bootPage(showFirstScreen);

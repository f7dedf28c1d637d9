// Lives in which the app's home moves, and the guardians who signed it are replaced, restored or burnt.
import * as the from './commands/index.js';
import { burn, restartWaits, save } from './fire-steps.js';
import { enrol, on, replace, script, wait } from './script-steps.js';

const move = (by: 'quorum' | 'fewer') => on('everybody', the.moveHome, { by });
const checkUp = on('Ada', the.checkUp);

export const HOME_LIVES = {
  'home-outlasts-founders': script(
    '2-of-3',
    enrol('Ada'),
    move('fewer'),
    checkUp,
    move('quorum'),
    checkUp,
    replace(1, 'dealing'),
    on('everybody', the.callOff),
    wait(1),
    move('fewer'),
    replace(3),
    checkUp,
    wait(30),
    move('quorum'),
    replace(1),
    checkUp,
  ),
  'home-outlasts-restores': script(
    '3-of-4',
    enrol('Ada'),
    save(),
    on('G1', the.goOffline),
    move('quorum'),
    on('G1', the.comeBack),
    on('G2', the.restore),
    on('G3', the.restore),
    replace(2),
    checkUp,
  ),
  'home-outlasts-fire': script(
    '2-of-3',
    enrol('Ada'),
    move('quorum'),
    save(),
    burn,
    restartWaits,
    wait(1),
    move('quorum'),
    replace(2),
    checkUp,
  ),
};

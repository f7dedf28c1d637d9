/** The parts of ECMAScript 2024 that the libraries use and some versions of Hermes lack. Only these change the host's built-ins. */
import 'core-js/modules/es.array.at.js';
import 'core-js/modules/es.array.find-last-index.js';
import 'core-js/modules/es.array.find-last.js';
import 'core-js/modules/es.array.to-reversed.js';
import 'core-js/modules/es.array.to-sorted.js';
import 'core-js/modules/es.array.to-spliced.js';
import 'core-js/modules/es.array.with.js';
import 'core-js/modules/es.promise.all-settled.js';
import 'core-js/modules/es.string.at-alternative.js';
import 'core-js/modules/es.string.is-well-formed.js';
import 'core-js/modules/es.typed-array.at.js';
import 'core-js/modules/es.typed-array.to-reversed.js';

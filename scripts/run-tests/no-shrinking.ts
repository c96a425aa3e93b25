/** A setup file for tests with a planted bug. A property test ends at its first failure, since shrinking can take a minute. */
import * as fc from 'fast-check';

fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true });

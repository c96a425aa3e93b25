/** Version of the converters, transforms and predicates that every worker has. */
export const BUILT_IN_VERSION = '1.0.0';

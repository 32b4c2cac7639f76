// Rules for JavaScript files that are not in tests/lint/exempt.txt. Run them with tests/lint/lint.py.
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    // Browser tests run in Node and pass functions to the page, so they use both sets of globals.
    languageOptions: {globals: {...globals.browser, ...globals.node}},
    rules: {'eqeqeq': 'error', 'no-var': 'error', 'prefer-const': 'error'},
  },
];

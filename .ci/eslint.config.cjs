const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
  {
    // These files predate the check. New files are not added here.
    ignores: [
      "node/src/main/resources/egoist/node/http/{map,map-layout}.js",
      "sim/src/main/resources/egoist/sim/report/html/{figures,page,paper,sweep,topology}.js",
    ],
  },
  js.configs.recommended,
  { files: ["**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
];

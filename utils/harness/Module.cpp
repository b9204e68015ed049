//===- Module.cpp - The entry point of the harness generator --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "harness/DescribeInterface.h"
#include "harness/FunctionIndex.h"
#include "harness/StatedConditions.h"
#include "harness/api/Usage.h"

using namespace clang;

namespace transver {

bool transverRunModule(Job &J) {
  api::Interface Unit =
      describeInterface(*J.Context, *J.Tokens, J.Opts.Preconditions);
  Unit.Conventions = J.Opts.Conventions;
  if (J.Opts.Harness == HarnessKind::None) {
    J.New.Text =
        listFunctions(*J.Context, *J.Tokens, J.Opts.IgnoreRules,
                      parseRequirements(J.Opts.Preconditions, *J.Context,
                                        J.CI.getPreprocessor()));
    llvm::raw_string_ostream(J.New.Text) << toJSON(Unit) << '\n';
    return true;
  }
  llvm::Expected<api::Harness> Plan =
      api::planHarness(api::link({std::move(Unit)}), api::Usage());
  if (!Plan)
    return J.fail(toString(Plan.takeError()));
  if (Plan->Steps.empty())
    return J.fail(api::explainEmptyHarness(*Plan));
  J.New.Text = api::printHarness(*Plan);
  return true;
}

} // namespace transver
